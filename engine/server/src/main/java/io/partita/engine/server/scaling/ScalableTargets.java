package io.partita.engine.server.scaling;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and changes the scalable targets that a caller may see or change. Safe for any number of threads. */
final class ScalableTargets {
    private static final int PAGE = 50;

    static final Member<Long> MAX_RESULTS =
            Member.of("MaxResults", Shapes.INTEGER).with(Constraint.atLeast(1)).with(Constraint.atMost(PAGE));
    static final Member<String> NEXT_TOKEN = Member.of("NextToken", Shapes.TEXT).with(Constraint.pattern("[0-9]{0,9}"));

    private final ItemStore store;
    private final Resources resources;

    record Found(ScaledResource resource, ScalingTarget target) {}

    /** Writes the members of one entry of a listing. */
    @FunctionalInterface
    interface EntryWriter<T> {
        void write(JsonGenerator json, T entry) throws IOException;
    }

    ScalableTargets(ItemStore store, Resources resources) {
        this.store = store;
        this.resources = resources;
    }

    /** With what the ARNs of a service begin. */
    String arn(String service) {
        return "arn:aws:" + service + ":" + resources.region() + ":" + resources.account() + ":";
    }

    String arn(ScaledResource resource) {
        return arn("application-autoscaling") + "scalable-target/"
                + resource.uuid().toString().replace("-", "");
    }

    /** The role that the service uses for every table. Nothing here depends on it. */
    String role() {
        return "arn:aws:iam::" + resources.account()
                + ":role/aws-service-role/dynamodb.application-autoscaling.amazonaws.com/AWSServiceRoleForApplicationAutoScaling_DynamoDBTable";
    }

    /** The tables that the caller may describe, in the order of their names. */
    Stream<TableDefinition> tables(Call call) {
        return store.listTables().stream()
                .filter(name -> call.permission().allows(Access.of(Action.DESCRIBE_TABLE, resources.table(name))))
                .map(this::definition)
                .filter(Objects::nonNull);
    }

    private @Nullable TableDefinition definition(String table) {
        try {
            return store.definition(table);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
            return null;
        }
    }

    Stream<Found> all(Call call) {
        return tables(call)
                .flatMap(table -> table.settings().capacity().targets().entrySet().stream()
                        .map(each -> new Found(new ScaledResource(table.name(), each.getKey()), each.getValue()))
                        .sorted(Comparator.comparing(
                                        (Found found) -> found.resource().id())
                                .thenComparing(found -> found.resource().dimensionName())));
    }

    /**
     * Replaces a target. This server makes such changes one after the other.
     *
     * @param change takes and returns null for no target
     */
    synchronized void change(Call call, ScaledResource resource, UnaryOperator<@Nullable ScalingTarget> change) {
        call.permission().require("UpdateTable", resources.table(resource.table()));
        TableDefinition table = store.listTables().contains(resource.table()) ? definition(resource.table()) : null;
        ScalingTarget next = change.apply(
                table == null ? null : table.settings().capacity().targets().get(resource.dimension()));
        try {
            store.updateTable(new TableUpdate.Scale(resource.table(), resource.dimension(), next));
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_NOT_FOUND
                    ? ServiceException.validation("DynamoDB table or index does not exist: " + resource.id())
                    : failure;
        }
    }

    /** @throws ServiceException OBJECT_NOT_FOUND if there is none */
    static ScalingTarget registered(ScaledResource resource, @Nullable ScalingTarget target) {
        if (target == null) {
            throw new ServiceException(ErrorType.OBJECT_NOT_FOUND, "No scalable target registered for " + resource);
        }
        return target;
    }

    /** The page of a listing that {@link #MAX_RESULTS} and {@link #NEXT_TOKEN} ask for. */
    static <T> Answer page(Parameters request, String member, List<T> all, EntryWriter<T> writer) {
        int from = Math.min(all.size(), Integer.parseInt("0" + request.get(NEXT_TOKEN, "")));
        int to = (int) Math.min(all.size(), from + request.get(MAX_RESULTS, (long) PAGE));
        return json -> {
            json.writeStartObject();
            json.writeArrayFieldStart(member);
            for (T entry : all.subList(from, to)) {
                json.writeStartObject();
                writer.write(json, entry);
                json.writeEndObject();
            }
            json.writeEndArray();
            if (to < all.size()) {
                json.writeStringField(NEXT_TOKEN.name(), Integer.toString(to));
            }
            json.writeEndObject();
        };
    }
}
