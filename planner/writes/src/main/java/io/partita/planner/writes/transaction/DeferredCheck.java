package io.partita.planner.writes.transaction;

import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.SqlTable;

/** The check of a foreign key for one row, which has failed once. Immutable. */
public interface DeferredCheck {
    /** The name of the table that has the foreign key. */
    String child();

    ForeignKey key();

    /** Throws if the check fails again. */
    void run(CurrentItems items);

    /** Returns the same check for the key and the tables as a definition has left them. */
    DeferredCheck following(SqlTable child, ForeignKey key, SqlTable parent);
}
