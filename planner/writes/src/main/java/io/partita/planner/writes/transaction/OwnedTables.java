package io.partita.planner.writes.transaction;

import java.util.Set;

/** The tables that the draft of a transaction owns. No other client writes them, so their rows need no locks, and their reads no check at the commit. */
public interface OwnedTables {
    /** Their present and former names, with those of their guard tables. The set is immutable. */
    Set<String> names();

    /** Makes the draft own a table and its guards, and moves the transaction's items of them into it. A guard table stands for its table. */
    void take(String table);

    /** Whether the user has the rights that {@link #take} needs. */
    boolean mayTake(String table);

    /** Makes room for more items in the transaction. Returns false if it has moved none into the draft. */
    boolean relieve();
}
