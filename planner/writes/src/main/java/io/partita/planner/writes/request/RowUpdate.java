package io.partita.planner.writes.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.send.PendingWrite;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.Written;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * UPDATE of one item: one UpdateItem, on condition that the item exists, and a second one if the store cannot make of it
 * what is assigned.
 */
public final class RowUpdate {
    private final WritePlan.Update update;
    private final Arguments arguments;

    public RowUpdate(WritePlan.Update update, Arguments arguments) {
        this.update = update;
        this.arguments = arguments;
    }

    /**
     * What is to be sent, or null if there is nothing to do.
     *
     * @throws QueryException if it is known already that the write fails
     */
    public @Nullable PendingWrite prepare() {
        PrimaryKey key = KeyedRequest.key(update.table(), update.key(), arguments);
        List<Condition> conditions = new ArrayList<>();
        conditions.add(WriteKeys.exists(update.table()));
        Condition condition = KeyedRequest.condition(update.condition(), arguments);
        if (condition != null && ConditionTranslator.isNever(condition)) {
            return nothingToDo();
        } else if (condition != null) {
            conditions.add(condition);
        }
        Change change =
                new UpdateTranslator(Item.EMPTY, false, arguments).translate(update.table(), update.assignments());
        conditions.addAll(change.conditions());
        boolean mayNeedItem = !change.conditions().isEmpty() || KeyedRequest.needsItem(update.condition(), arguments);
        return key == null
                ? nothingToDo()
                : new KeyedRequest(
                        request(key, change.update(), conditions, mayNeedItem),
                        image -> new Written(1, image == null ? List.of() : List.of(image)),
                        update.failsIfAbsent() ? null : this::lookAt);
    }

    private @Nullable PendingWrite nothingToDo() {
        if (update.failsIfAbsent()) {
            throw KeyedRequest.conditionFailed();
        }
        return null;
    }

    private WriteRequest request(
            PrimaryKey key, Update changes, List<Condition> conditions, boolean returnItemOnFailure) {
        Condition condition = conditions.size() == 1 ? conditions.get(0) : new Condition.And(conditions);
        WriteOptions options = new WriteOptions(condition, Images.ofUpdate(update.returned()), returnItemOnFailure);
        WriteRequest request = new WriteRequest.UpdateItem(
                update.table().name(), key, changes, update.table().guard(options));
        return update.failsIfAbsent() || GuardedWrites.isForStore(condition)
                ? request
                : GuardedWrites.askingForItem(update.table(), request);
    }

    /** The item is absent, its WHERE is false, or the store would have made another value of it than SQL does. */
    private PendingWrite.Step lookAt(@Nullable Item item) {
        PendingWrite.Step nothing = PendingWrite.Step.over(Written.NOTHING);
        return item == null || update.guard() == null
                ? nothing
                : new GuardedWrites(update.table(), update.guard(), update.assignments(), update.returned(), arguments)
                        .start(item, () -> nothing);
    }
}
