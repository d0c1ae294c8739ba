package io.partita.planner.writes.schema.change;

import io.partita.planner.catalog.table.SqlTable;

/** Ends the interrupted commits that release 0.5.0 has left. Each has a journal, whose name stands in a mark on every changed table. */
public interface Journals {
    /** Ends the commit that has marked a table, if its owner is gone. Returns false if the caller has to wait. */
    boolean tryEnd(ChangeContext context, SqlTable marked);

    /** Ends the commit of a journal whose lease has expired, or removes the mark of a table whose journal is gone. */
    void endExpired(ChangeContext context, SqlTable table);
}
