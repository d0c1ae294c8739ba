package io.partita.planner.writes.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.writes.send.PendingWrite;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.Written;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * DELETE of one item. Where a false condition is an error, an absent item is none: the condition then holds for it, and
 * the item that was there tells whether anything was removed. Otherwise the item must exist, and a request that failed
 * its condition removed nothing.
 */
public final class RowDelete {
    private final WritePlan.Delete delete;
    private final Arguments arguments;

    public RowDelete(WritePlan.Delete delete, Arguments arguments) {
        this.delete = delete;
        this.arguments = arguments;
    }

    /** What is to be sent, or null if there is nothing to do. */
    public @Nullable PendingWrite prepare() {
        PrimaryKey key = KeyedRequest.key(delete.table(), delete.key(), arguments);
        Condition condition = KeyedRequest.condition(delete.condition(), arguments);
        if (key == null
                || (condition != null && ConditionTranslator.isNever(condition) && !delete.failsOnCondition())) {
            return null;
        }
        WriteOptions options = delete.failsOnCondition() ? strict(condition) : lenient(condition);
        WriteRequest request = new WriteRequest.Delete(
                delete.table().name(), key, delete.table().guard(options));
        if (delete.failsOnCondition()) {
            return new KeyedRequest(request, this::deleted, null);
        }
        return condition == null || GuardedWrites.isForStore(condition)
                ? new KeyedRequest(request, this::deleted, this::lookAt)
                : new KeyedRequest(GuardedWrites.askingForItem(delete.table(), request), this::deleted, this::lookAt);
    }

    /** Evaluates a predicate that the store cannot judge. The item comes back only then. */
    private PendingWrite.Step lookAt(@Nullable Item item) {
        PendingWrite.Step nothing = PendingWrite.Step.over(Written.NOTHING);
        Scalar predicate = delete.condition();
        if (item == null || predicate == null) {
            return nothing;
        }
        WritePlan.Guard guard = new WritePlan.Guard(List.of(predicate), predicate, List.of());
        return new GuardedWrites(delete.table(), guard, null, delete.returned(), arguments).start(item, () -> nothing);
    }

    private WriteOptions lenient(@Nullable Condition condition) {
        Condition exists = WriteKeys.exists(delete.table());
        return new WriteOptions(
                condition == null ? exists : new Condition.And(List.of(exists, condition)),
                delete.returned() == null ? ReturnValues.NONE : ReturnValues.ALL_OLD,
                KeyedRequest.needsItem(delete.condition(), arguments));
    }

    private WriteOptions strict(@Nullable Condition condition) {
        WriteOptions options = WriteOptions.DEFAULT;
        if (condition != null) {
            Condition absent = WriteKeys.notExists(delete.table());
            options = WriteOptions.onlyIf(
                    ConditionTranslator.isNever(condition) ? absent : new Condition.Or(List.of(absent, condition)));
        }
        return options.returning(ReturnValues.ALL_OLD);
    }

    private Written deleted(@Nullable Item old) {
        if (delete.failsOnCondition() && old == null) {
            return Written.NOTHING;
        }
        return new Written(1, delete.returned() == null || old == null ? List.of() : List.of(old));
    }
}
