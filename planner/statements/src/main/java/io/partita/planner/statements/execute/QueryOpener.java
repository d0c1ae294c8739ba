package io.partita.planner.statements.execute;

import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.LimitedRows;
import io.partita.planner.queries.NamedItemRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.RowOpener;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.statements.inspect.PlannedScans;
import org.jspecify.annotations.Nullable;

/** Opens a query once the scan policy has admitted it. */
final class QueryOpener {
    private QueryOpener() {}

    /** The rows of a plan, no more of them than the execution allows. */
    static RowCursor open(Plan.Reading plan, SqlCatalog catalog, ReadContext context) {
        return open(plan, catalog, context, null);
    }

    /** Opens the rows that the execution allows, and counts what each step yields. */
    static RowCursor open(Plan.Reading plan, SqlCatalog catalog, ReadContext context, @Nullable StepRows steps) {
        long maxRows = context.execution().maxRows();
        Demand demand = maxRows > 0 ? Demand.ALL.atMost(maxRows) : Demand.ALL;
        PlannedScans.check(plan, demand, context);
        RowCursor rows = NamedItemRows.open(
                plan.accesses(), context, () -> RowOpener.open(plan, catalog, context, steps, demand));
        return maxRows > 0 ? new LimitedRows(rows, 0, maxRows) : rows;
    }

    /** All rows of a plan, however many the statement may return. */
    static RowCursor openAll(Plan.Reading plan, SqlCatalog catalog, ReadContext context) {
        return open(plan, Demand.ALL.ofAllItems(), catalog, context);
    }

    /** At least the demanded rows of a plan, however many the statement may return. */
    static RowCursor open(Plan.Reading plan, Demand demand, SqlCatalog catalog, ReadContext context) {
        PlannedScans.check(plan, demand, context);
        return NamedItemRows.open(plan.accesses(), context, () -> RowOpener.open(plan, catalog, context, null, demand));
    }
}
