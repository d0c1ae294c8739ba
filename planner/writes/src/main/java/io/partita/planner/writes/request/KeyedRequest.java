package io.partita.planner.writes.request;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.writes.send.PendingWrite;
import io.partita.planner.writes.send.PendingWrite.Step;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.Written;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one request of an UPDATE or DELETE by key.
 *
 * @param onDone interprets the returned item, or null if there is none
 * @param onFalse continues after a false condition, with the stored item if that came back; null if it is an error
 */
record KeyedRequest(
        WriteRequest request,
        Function<@Nullable Item, Written> onDone,
        @Nullable Function<@Nullable Item, Step> onFalse)
        implements PendingWrite {
    /** The key with these arguments, or null if no item can have it. */
    static @Nullable PrimaryKey key(SqlTable table, WritePlan.ItemKey key, Arguments arguments) {
        return KeyValues.primaryKey(WriteKeys.schema(table), key.partition(), key.sort(), arguments);
    }

    /** The condition with these arguments, or null if it always holds. */
    static @Nullable Condition condition(@Nullable Scalar predicate, Arguments arguments) {
        Condition condition = predicate == null ? null : ConditionTranslator.certain(predicate, arguments);
        return condition == null || ConditionTranslator.isAlways(condition) ? null : condition;
    }

    /** Whether an item that fails the condition of a predicate may still satisfy the predicate, so that the writer has to look at it. */
    static boolean needsItem(@Nullable Scalar predicate, Arguments arguments) {
        return predicate != null && !ConditionTranslator.isExact(predicate, arguments);
    }

    static QueryException conditionFailed() {
        return new QueryException(QueryErrorCode.CONDITION_FAILED, "The conditional request failed");
    }

    @Override
    public Step answered(WriteOutcome outcome) {
        if (!(outcome instanceof WriteOutcome.Failed failed)) {
            return Step.over(onDone.apply(outcome.response().attributes()));
        }
        StoreException failure = failed.failure();
        if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
            // Only PartiQL fails on a false condition, and it keeps the texts of DynamoDB.
            throw onFalse == null ? QueryException.of(failure) : UpdateFailures.of(failure, request);
        } else if (onFalse == null) {
            throw conditionFailed();
        }
        return onFalse.apply(failure.item());
    }
}
