package io.partita.engine.cache;

/** When some items last changed. Safe for any number of threads. */
final class LastChange {
    private volatile long tick;
    private volatile long unsettledUntil;

    LastChange(long now) {
        this.unsettledUntil = now - CachedTables.INDEX_LAG_NANOS;
    }

    long tick() {
        return tick;
    }

    /** Whether an eventually consistent read may still miss the change, or the change may still be on its way. */
    boolean isUnsettled(long now) {
        return now - unsettledUntil < 0;
    }

    synchronized void note(long newTick, long until) {
        // The time comes first, so that a reader that sees the tick also sees the time.
        if (until - unsettledUntil > 0) {
            unsettledUntil = until;
        }
        tick = Math.max(tick, newTick);
    }

    /** Stays unsettled for as long as another one does. */
    void include(LastChange other) {
        note(0, other.unsettledUntil);
    }
}
