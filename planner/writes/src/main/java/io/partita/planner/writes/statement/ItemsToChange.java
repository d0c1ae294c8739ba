package io.partita.planner.writes.statement;

import io.partita.engine.api.item.Item;
import io.partita.planner.queries.memory.MemoryBound;
import java.util.function.Consumer;

/** Where an UPDATE or DELETE gets its items from. */
interface ItemsToChange {
    /** Hands over each item once. Those that have to wait for the end of the read count towards the memory. */
    void forEach(MemoryBound memory, Consumer<Item> writer);

    /** Reads them again in the current state, for the rows that another writer has moved. */
    void readAgain(Consumer<Item> reader);

    /** Whether a second read may replace items that still qualify, as a subquery with LIMIT does. */
    boolean mayChooseOthers();

    /** False if the statement names the key, so that a moved row is no longer meant. */
    boolean followsMovedRows();
}
