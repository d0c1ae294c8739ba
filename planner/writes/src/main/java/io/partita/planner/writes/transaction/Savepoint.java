package io.partita.planner.writes.transaction;

import io.partita.planner.writes.transaction.commit.UsedTables;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.TrackedItems;
import org.pcollections.PStack;

/** A state of a transaction to which it can return. */
public final class Savepoint {
    private final TrackedItems items;
    private final int keptReads;
    private final int locks;
    private final PStack<ItemId> blindWrites;
    private final PStack<TrackedItem> spareChecks;
    private final DeferredChecks deferred;
    private final UsedTables tables;

    Savepoint(
            TrackedItems items,
            int keptReads,
            PStack<ItemId> blindWrites,
            PStack<TrackedItem> spareChecks,
            DeferredChecks deferred,
            int locks,
            UsedTables tables) {
        this.tables = tables;
        this.locks = locks;
        this.deferred = deferred;
        this.items = items;
        this.keptReads = keptReads;
        this.blindWrites = blindWrites;
        this.spareChecks = spareChecks;
    }

    TrackedItems items() {
        return items;
    }

    /** How long the transaction's list of kept reads was. */
    int keptReads() {
        return keptReads;
    }

    /** The items whose only write no read had followed. */
    PStack<ItemId> blindWrites() {
        return blindWrites;
    }

    PStack<TrackedItem> spareChecks() {
        return spareChecks;
    }

    /** The mark of the transaction's locks. */
    int locks() {
        return locks;
    }

    DeferredChecks deferred() {
        return deferred;
    }

    /** The definitions by which its items were made. */
    UsedTables tables() {
        return tables;
    }
}
