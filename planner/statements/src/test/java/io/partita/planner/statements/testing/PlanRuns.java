package io.partita.planner.statements.testing;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.CatalogTexts;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.statements.execute.PlanExecutor;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.lock.RowLocks;
import io.partita.planner.writes.transaction.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Executes plans on a bench. */
public final class PlanRuns {
    private PlanRuns() {}

    public static PlanExecutor executor(Bench bench) {
        ItemStore store = bench.store();
        SqlCatalog catalog = bench.catalog();
        Transactions transactions = new Transactions(
                store,
                table -> catalog.table(table).description(),
                new RowLocks(store, bench.clock(), (delay, task) -> {}),
                () -> UUID.randomUUID().toString(),
                duration -> {},
                null);
        return new PlanExecutor(transactions, catalog, bench.workers(), bench.clock(), new CatalogTexts(catalog), null);
    }

    public static RowCursor open(Bench bench, Plan plan, Execution execution, @Nullable Object... arguments) {
        return ((Outcome.Rows) executor(bench).execute(plan, Bench.arguments(arguments), execution)).cursor();
    }

    /** All rows of a plan; null for MISSING. */
    public static List<List<@Nullable AttributeValue>> rows(
            Bench bench, Plan plan, Execution execution, @Nullable Object... arguments) {
        try (RowCursor cursor = open(bench, plan, execution, arguments)) {
            List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
            while (cursor.next()) {
                List<@Nullable AttributeValue> row = new ArrayList<>();
                for (int i = 0; i < cursor.columns().size(); i++) {
                    row.add(cursor.value(i));
                }
                rows.add(row);
            }
            return rows;
        }
    }

    public static List<List<@Nullable AttributeValue>> rows(Bench bench, Plan plan, @Nullable Object... arguments) {
        return rows(bench, plan, Execution.of(SessionOptions.DEFAULT), arguments);
    }

    public static long count(Bench bench, Plan plan, @Nullable Object... arguments) {
        Execution execution = Execution.of(SessionOptions.DEFAULT);
        return ((Outcome.Count) executor(bench).execute(plan, Bench.arguments(arguments), execution)).items();
    }
}
