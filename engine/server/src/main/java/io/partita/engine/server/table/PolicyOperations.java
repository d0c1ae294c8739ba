package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.NamedOperation;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Policy;
import io.partita.engine.server.policy.PolicyException;
import io.partita.engine.server.policy.PolicyScope;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Attaches, shows and deletes the resource policy of a table or stream. */
record PolicyOperations(ItemStore store, Resources resources) {
    private static final Member<String> RESOURCE = Member.of("ResourceArn", Shapes.TEXT)
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(1283));
    private static final Member<String> POLICY =
            Member.of("Policy", Shapes.TEXT).notNull();
    private static final Member<String> EXPECTED = Member.of("ExpectedRevisionId", Shapes.TEXT)
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(255));
    private static final Member<Boolean> CONFIRMED = Member.of("ConfirmRemoveSelfResourceAccess", Shapes.FLAG);

    private static final Structure PUT = Structure.of("PutResourcePolicyInput", RESOURCE, POLICY, EXPECTED, CONFIRMED);
    private static final Structure GET = Structure.of("GetResourcePolicyInput", RESOURCE);
    private static final Structure DELETE = Structure.of("DeleteResourcePolicyInput", RESOURCE, EXPECTED);

    private static final Pattern PATH = Pattern.compile("([a-zA-Z0-9_.-]+)(?:/stream/([^/]+))?");

    /** @param stream its label, or {@link ResourcePolicy#OF_TABLE} */
    private record Subject(String arn, TableDefinition table, String stream) {
        @Nullable
        ResourcePolicy policy() {
            return table.settings().policies().get(stream);
        }
    }

    List<Operation> operations() {
        return List.of(
                new NamedOperation("PutResourcePolicy", this::put),
                new NamedOperation("GetResourcePolicy", this::get),
                new NamedOperation("DeleteResourcePolicy", this::delete));
    }

    /** @throws ServiceException VALIDATION if the text is no policy, or says something that cannot apply to this table or stream */
    static Policy checked(String text, Resources resources, TableDefinition table, String stream) {
        Policy policy;
        try {
            policy = Policy.parseOfResource(text, new PolicyScope(resources.region(), resources.account()));
        } catch (PolicyException mistake) {
            throw ServiceException.validation(Declaration.INVALID + "Invalid policy document: " + mistake.getMessage());
        }
        List<String> own = stream.equals(ResourcePolicy.OF_TABLE)
                ? Stream.concat(
                                Stream.of(resources.table(table.name()), resources.index(table.name(), "*")),
                                table.indexes().stream().map(index -> resources.index(table.name(), index.name())))
                        .toList()
                : List.of(resources.stream(new StreamId(table.name(), stream)));
        if (!policy.isOnlyAbout(own)) {
            throw ServiceException.validation(
                    Declaration.INVALID + "Invalid policy document: a statement is about another resource than "
                            + own.get(0) + ", and would never apply");
        }
        return policy;
    }

    private Subject subject(Call call, String operation, Parameters request) {
        String arn = request.require(RESOURCE);
        Matcher path = PATH.matcher(Objects.requireNonNullElse(resources.tableOf(arn), ""));
        if (!path.matches()) {
            throw ServiceException.validation(
                    "Invalid ResourceArn: it must be that of a table or stream in the region and account of this endpoint");
        }
        call.permission().require(operation, arn);
        TableDefinition table = store.describeKeys(path.group(1)).definition();
        String stream = Objects.requireNonNullElse(path.group(2), ResourcePolicy.OF_TABLE);
        boolean exists = path.group(2) == null
                || table.settings().policies().containsKey(stream)
                || store.streams().list(table.name()).contains(new StreamId(table.name(), stream));
        if (!exists) {
            throw Tags.notFound(arn);
        }
        return new Subject(arn, table, stream);
    }

    private Answer put(Call call) throws IOException {
        Parameters request = call.read(PUT);
        Subject subject = subject(call, "PutResourcePolicy", request);
        Policy policy = checked(request.require(POLICY), resources, subject.table(), subject.stream());
        if (!request.get(CONFIRMED, false)) {
            call.permission().checkKeepsPolicyAccess(subject.arn(), policy);
        }
        return answer(
                set(subject, policy.text(), request)
                        .definition()
                        .settings()
                        .policies()
                        .get(subject.stream()),
                false);
    }

    private Answer get(Call call) throws IOException {
        Subject subject = subject(call, "GetResourcePolicy", call.read(GET));
        if (subject.policy() == null) {
            throw notFound(subject, "");
        }
        return answer(subject.policy(), true);
    }

    private Answer delete(Call call) throws IOException {
        Parameters request = call.read(DELETE);
        Subject subject = subject(call, "DeleteResourcePolicy", request);
        TableDescription unused = set(subject, null, request);
        return answer(subject.policy(), false);
    }

    private TableDescription set(Subject subject, @Nullable String text, Parameters request) {
        String expected = request.get(EXPECTED);
        try {
            return store.updateTable(new TableUpdate.SetPolicy(
                    subject.table().name(),
                    subject.stream(),
                    text,
                    expected == null ? null : (Long) revision(expected)));
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED
                    ? notFound(subject, " and RevisionId: " + expected)
                    : failure;
        }
    }

    /** -1 for an id that no policy has. */
    private static long revision(String id) {
        return id.equals("NO_POLICY") ? 0 : id.matches("[1-9][0-9]{0,17}") ? Long.parseLong(id) : -1;
    }

    private static ServiceException notFound(Subject subject, String revision) {
        return new ServiceException(
                ErrorType.POLICY_NOT_FOUND,
                "Resource-based policy not found for the provided ResourceArn: " + subject.arn() + revision);
    }

    private static Answer answer(@Nullable ResourcePolicy policy, boolean withText) {
        return policy == null
                ? Answer.EMPTY
                : json -> {
                    json.writeStartObject();
                    if (withText) {
                        json.writeStringField("Policy", policy.text());
                    }
                    json.writeStringField("RevisionId", Long.toString(policy.revision()));
                    json.writeEndObject();
                };
    }
}
