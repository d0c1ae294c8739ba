package io.partita.engine.server.stream;

import io.partita.engine.api.stream.StreamId;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the requests about streams have in common. */
final class StreamMembers {
    static final String INVALID = "One or more parameter values were invalid: ";
    static final Member<String> STREAM_ARN = arn("StreamArn").notNull();
    static final Member<Long> LIMIT = Member.of("Limit", Shapes.INTEGER).with(Constraint.atLeast(1));

    private static final int MAX_LISTED = 100;
    private static final Pattern ARN =
            Pattern.compile("arn:aws:dynamodb:[^:]+:[0-9]{12}:table/([a-zA-Z0-9_.-]+)/stream/([^/|]+)");

    private StreamMembers() {}

    static Member<String> arn(String name) {
        return Member.of(name, Shapes.TEXT).with(Constraint.minLength(37)).with(Constraint.maxLength(1024));
    }

    static Member<String> shardId(String name) {
        return Member.of(name, Shapes.TEXT).with(Constraint.minLength(28)).with(Constraint.maxLength(65));
    }

    static Parameters read(Call call, Structure structure) throws IOException {
        return structure.checkedWithoutValues(call.readUnchecked(structure));
    }

    /** How many streams or shards an answer lists. The two operations have their own words for the maximum. */
    static int listed(Parameters request, String maximum) {
        long limit = request.get(LIMIT, (long) MAX_LISTED);
        if (limit > MAX_LISTED) {
            throw ServiceException.validation(
                    INVALID + "Limit cannot be greater than the " + maximum + ": " + MAX_LISTED);
        }
        return (int) limit;
    }

    /**
     * The stream of an ARN, whatever its region and account are.
     *
     * @param refusal what to say if it is none
     */
    static StreamId stream(String arn, String refusal) {
        Matcher parts = ARN.matcher(arn);
        if (!parts.matches()) {
            throw ServiceException.validation(refusal);
        }
        return new StreamId(parts.group(1), parts.group(2));
    }

    /**
     * The stream of a request, if the caller may use it so.
     *
     * @param absence what to say of a stream of another region or account
     */
    static StreamId authorized(Call call, Operation operation, String arn, Resources resources, String absence) {
        StreamId stream = stream(arn, "Invalid StreamArn");
        call.permission().require(operation.name(), resources.stream(stream));
        if (!resources.stream(stream).equals(arn)) {
            throw notFound(absence);
        }
        return stream;
    }

    static ServiceException notFound(String absence) {
        return new ServiceException(ErrorType.RESOURCE_NOT_FOUND, "Requested resource not found: " + absence);
    }
}
