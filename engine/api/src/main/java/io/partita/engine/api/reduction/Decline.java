package io.partita.engine.api.reduction;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Why a reducer has left a page to its caller. The caller then gets the same rows more slowly, so only these counts show it. They are
 * those of the whole process.
 */
public enum Decline {
    /** An expression has failed, or its work or its value is too large for a reducer. */
    ERROR,
    /** The statement has to report a warning. */
    WARNING,
    /** The bytes are no reducer of this release, or this process has no query layer. */
    UNREADABLE,
    /** The store has failed or has refused a value. */
    STORE,
    /** An unexpected exception. Bytes that no driver has written can cause one too. */
    DEFECT;

    @SuppressWarnings("ImmutableEnumChecker") // The service loader makes reducers, so no store can hand them a counter.
    private final AtomicLong pages = new AtomicLong();

    /** Counts a page, and returns the new total. */
    public long count() {
        return pages.incrementAndGet();
    }

    public long total() {
        return pages.get();
    }
}
