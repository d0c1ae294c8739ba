package io.partita.engine.server.stream;

import static io.partita.engine.server.stream.StreamMembers.INVALID;
import static io.partita.engine.server.stream.StreamMembers.STREAM_ARN;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;

/** Makes an iterator at a position of a shard. */
final class GetShardIterator implements Operation {
    private static final String AT = "AT_SEQUENCE_NUMBER";
    private static final String AFTER = "AFTER_SEQUENCE_NUMBER";
    private static final String TIMED = "AT_TIMESTAMP";
    private static final Member<String> SHARD_ID =
            StreamMembers.shardId("ShardId").notNull();
    private static final Member<String> TYPE = Member.of("ShardIteratorType", Shapes.TEXT)
            .notNull()
            .with(Constraint.oneOf(AFTER, "LATEST", TIMED, AT, "TRIM_HORIZON"));
    private static final Member<String> NUMBER = Member.of("SequenceNumber", Shapes.TEXT)
            .with(Constraint.minLength(21))
            .with(Constraint.maxLength(40));
    private static final Member<Instant> TIMESTAMP = Member.of("Timestamp", Shapes.TIME);
    private static final Structure REQUEST =
            Structure.of("GetShardIteratorInput", STREAM_ARN, SHARD_ID, TYPE, NUMBER, TIMESTAMP);

    private final ItemStore store;
    private final Resources resources;
    private final InstantSource clock;

    GetShardIterator(ItemStore store, Resources resources, InstantSource clock) {
        this.store = store;
        this.resources = resources;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "GetShardIterator";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = StreamMembers.read(call, REQUEST);
        ShardPosition position = position(request);
        StreamId stream =
                StreamMembers.authorized(call, this, request.require(STREAM_ARN), resources, "Stream does not exist");
        String ofStore = store.streams().iterator(stream, request.require(SHARD_ID), position);
        StreamView view = store.streams().describe(stream).view();
        String iterator = new ShardIterator(resources.stream(stream), view, clock.instant(), ofStore).text();
        return json -> {
            json.writeStartObject();
            json.writeStringField("ShardIterator", iterator);
            json.writeEndObject();
        };
    }

    private ShardPosition position(Parameters request) {
        String type = request.require(TYPE);
        boolean isNumbered = type.equals(AT) || type.equals(AFTER);
        checkPresence(request, NUMBER, isNumbered);
        checkPresence(request, TIMESTAMP, type.equals(TIMED));
        if (isNumbered) {
            return new ShardPosition.Numbered(request.require(NUMBER), type.equals(AT));
        } else if (!type.equals(TIMED)) {
            return ShardPosition.End.valueOf(type);
        } else if (request.require(TIMESTAMP).isAfter(clock.instant())) {
            throw ServiceException.validation(
                    INVALID + "Timestamp parameter cannot be greater than the current timestamp");
        }
        return new ShardPosition.Timed(request.require(TIMESTAMP));
    }

    private static void checkPresence(Parameters request, Member<?> member, boolean isNeeded) {
        if (request.has(member) != isNeeded) {
            throw ServiceException.validation(INVALID
                    + member.name()
                    + (isNeeded
                            ? " cannot be null"
                            : " cannot be specified for ShardIteratorType " + request.require(TYPE)));
        }
    }
}
