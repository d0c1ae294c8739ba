package io.partita.planner.writes.schema.change;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.table.OffsetTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.RowRewrite;

/** Makes the {@link ForeignTimes} of a table say what its rows have. */
record TimeSurvey(ChangeContext context) {
    /** The gate ignores what a table is marked for, so a second pass after lowering the mark finds what was written during the first. */
    SqlTable run(SqlTable table) {
        TableDefinition definition = table.definition();
        if (definition.columns().stream().noneMatch(column -> ForeignTimes.isWatched(column, definition))) {
            return table;
        }
        ForeignTimes found = scan(definition.name(), definition);
        int change = found.compareTo(ForeignTimes.of(definition));
        if (change == 0) {
            return table;
        }
        SqlTable marked = context.catalog().of(context.alter(table, table.name(), found.markIn(definition.schema())));
        return change < 0 ? run(marked) : marked;
    }

    /** Returns a planned definition with the mark for the timestamps in keys that the gate has not watched so far. */
    TableDefinition markIn(TableDefinition planned, SqlTable before, RowRewrite rewrite) {
        TableDefinition former = before.definition();
        boolean hasNew = planned.columns().stream()
                .anyMatch(column -> ForeignTimes.isWatched(column, planned)
                        && !rewrite.altered().contains(column.name())
                        && former.columns().stream()
                                .noneMatch(old ->
                                        old.name().equals(column.name()) && ForeignTimes.isWatched(old, former)));
        if (!hasNew || !context.catalog().isOnEngine() || OffsetTimes.areNoted(before)) {
            return planned;
        }
        ForeignTimes found = scan(former.name(), planned);
        return found.breaksOrder() ? planned.withSchema(found.markIn(planned.schema())) : planned;
    }

    private ForeignTimes scan(String name, TableDefinition table) {
        ForeignTimes found = ForeignTimes.NONE;
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(true);
        do {
            context.execution().checkRunning();
            Page page = context.store().scan(new ScanRequest(name, null, 0, 1, options));
            context.execution().addRequest(page.consumed(), page.scannedCount(), page.count());
            context.checkBudget(name, 1);
            for (Item item : page.items()) {
                found = found.with(item::get, table);
            }
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null && found != ForeignTimes.MISPLACED);
        return found;
    }
}
