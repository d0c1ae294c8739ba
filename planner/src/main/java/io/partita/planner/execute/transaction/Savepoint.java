package io.partita.planner.execute.transaction;

import java.util.Map;

/** A state of a transaction to which it can return. */
public final class Savepoint {
    private final Map<ItemId, TrackedItem> items;

    Savepoint(Map<ItemId, TrackedItem> items) {
        this.items = items;
    }

    Map<ItemId, TrackedItem> items() {
        return items;
    }
}
