package io.partita.planner.writes.schema.older;

import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.writes.schema.change.ChangeContext;

/** Removes what a dead commit of release 0.5.0 has left without a mark. A table at an endpoint is <em>bare</em> between its creation and that of its record. */
record DraftRemains(ChangeContext context) {
    boolean isBare(SqlTable table) {
        return table.rules().change() == null
                && context.store()
                                .scan(new ScanRequest(
                                        table.name(),
                                        null,
                                        0,
                                        1,
                                        ReadOptions.DEFAULT.withConsistent(true).withLimit(1)))
                                .count()
                        == 0;
    }

    /** Drops a table unless its record has changed. */
    void drop(SqlTable table) {
        table.fence().around(() -> {
            context.store().deleteTable(table.name());
            return table;
        });
    }
}
