package io.partita.planner.execute.write;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.execute.read.KeyValues;
import io.partita.planner.execute.read.ReadContext;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.column.ColumnRules;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives the existing items of a table the defaults of new columns. Like the building of an index, it is outside the
 * scan policy. It overwrites no value and restores no deleted item, so other clients may write meanwhile.
 */
public final class Backfill {
    private Backfill() {}

    /**
     * Fills the columns, which are declared already.
     *
     * @throws QueryException if it cannot go on; the message says how to fill the rest
     */
    public static void run(Plan.RedefiningTable plan, SqlCatalog catalog, ReadContext context) {
        if (plan.backfill().isEmpty()) {
            return;
        }
        try {
            TableDefinition table = catalog.table(Objects.requireNonNullElse(plan.name(), plan.table()))
                    .description()
                    .definition();
            List<Update.Action> actions = actions(plan.backfill(), ColumnRules.of(table), context.arguments());
            if (!actions.isEmpty()) {
                updateAll(table, new Update(actions), context);
            }
        } catch (StoreException failure) {
            throw halfWay(QueryException.of(failure));
        } catch (QueryException failure) {
            throw halfWay(failure);
        }
    }

    private static List<Update.Action> actions(Map<String, Scalar> defaults, ColumnRules rules, Arguments arguments) {
        List<Update.Action> actions = new ArrayList<>();
        defaults.forEach((column, scalar) -> {
            AttributeValue value = scalar.evaluate(Item.EMPTY, arguments);
            if (value != null && value.type() != AttributeType.NULL) {
                Update.Value stored = new Update.Constant(
                        Objects.requireNonNull(rules.of(column).assign(value, arguments)));
                actions.add(new Update.SetTo(Path.of(column), new Update.IfNotExists(Path.of(column), stored)));
            }
        });
        return actions;
    }

    private static void updateAll(TableDefinition table, Update update, ReadContext context) {
        List<Path> key = table.key().attributes().stream()
                .map(attribute -> Path.of(attribute.name()))
                .toList();
        WriteOptions ifPresent = WriteOptions.onlyIf(new Condition.Exists(key.get(0)));
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(true).withProjection(Projection.of(key));
        WriteSender store = new WriteSender(context);
        Item start = null;
        do {
            context.execution().checkRunning();
            Page page = context.store().scan(new ScanRequest(table.name(), null, 0, 1, options.startingAfter(start)));
            List<@Nullable PendingWrite> writes = new ArrayList<>();
            for (Item item : page.items()) {
                writes.add(new Fill(
                        new WriteRequest.UpdateItem(table.name(), KeyValues.of(table.key(), item), update, ifPresent)));
            }
            for (WriteResult result : store.execute(writes)) {
                if (result instanceof WriteResult.Failure failed) {
                    throw failed.failure();
                }
            }
            start = page.lastKey();
        } while (start != null);
    }

    private static QueryException halfWay(QueryException failure) {
        return QueryException.of(
                failure.code(),
                failure.getMessage() + " (the table is altered, but some items lack the default;"
                        + " UPDATE .. SET column = DEFAULT WHERE column IS MISSING fills them)",
                Objects.requireNonNullElse(failure.getCause(), failure));
    }

    private record Fill(WriteRequest request) implements PendingWrite {
        @Override
        public PendingWrite.Step answered(WriteOutcome outcome) {
            if (outcome instanceof WriteOutcome.Failed failed
                    && failed.failure().code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw QueryException.of(failed.failure());
            }
            return PendingWrite.Step.over(Written.NOTHING);
        }
    }
}
