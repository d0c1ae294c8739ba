package io.partita.planner.execute.transaction;

import org.pcollections.PStack;

/** A state of a transaction to which it can return. */
public final class Savepoint {
    private final TrackedItems items;
    private final int keptReads;
    private final PStack<ItemId> blindWrites;

    Savepoint(TrackedItems items, int keptReads, PStack<ItemId> blindWrites) {
        this.items = items;
        this.keptReads = keptReads;
        this.blindWrites = blindWrites;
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
}
