package io.partita.planner.execute.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryException;
import java.util.Objects;

/** Removes the tables of dead commits to which no mark leads. A table at an endpoint is <em>bare</em> between its creation and that of its record. */
record DraftRemains(ChangeContext context) {
    /** Ends the commits that this client has found silent for a lease. It waits for none. */
    void sweep() {
        try {
            context.store().listTables().stream()
                    .filter(name -> name.startsWith(SystemTable.JOURNAL))
                    .map(context::describe)
                    .filter(Objects::nonNull)
                    .forEach(journal -> {
                        if (journal.rules().change() != null) {
                            new DraftCompletion(context).tryTakeOver(journal);
                        } else if (isBare(journal)) {
                            dropIfAbandoned(journal);
                        }
                    });
        } catch (QueryException | StoreException deniedOrOvertaken) {
            // They are in nobody's way, and the next commit looks again.
        }
    }

    /** Waits while a bare table has a name that a commit needs. */
    void outwait(String name, ChangeLease lease) {
        for (SqlTable table = context.describe(name); table != null && isBare(table); table = context.describe(name)) {
            dropIfAbandoned(table);
            context.reads().workers().pause().inSteps(IndexWork.POLL, context.execution());
            lease.keep();
        }
    }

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

    private void dropIfAbandoned(SqlTable bare) {
        if (context.catalog()
                .leases()
                .hasExpired(bare.name(), bare.description().created(), ChangeLease.duration(context.catalog()))) {
            context.catalog().leases().forget(bare.name());
            drop(bare);
        }
    }

    /** Drops a table unless its record has changed. */
    void drop(SqlTable table) {
        table.fence().around(() -> {
            context.store().deleteTable(table.name());
            return table;
        });
    }
}
