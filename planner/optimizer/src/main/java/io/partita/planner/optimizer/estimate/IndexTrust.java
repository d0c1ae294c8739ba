package io.partita.planner.optimizer.estimate;

import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;

/** How far a statement can rely on the global indexes of its store. */
public enum IndexTrust {
    /** Partita's engine keeps every index complete for all writers, and a strong read waits for it. */
    FULL,
    /** The indexes may lag behind their tables, which a query accepts. */
    LAGGING,
    /** The same for a statement that writes on what it reads. It uses only an index that it names. */
    ONLY_NAMED;

    /** Whether every row of a table has its hidden keys and guards, whoever has written it. */
    public boolean coversAllWriters(SqlTable table) {
        return this == FULL || TableTraits.hasOnlySqlWriters(table.definition().tags());
    }
}
