package io.partita.planner.writes.transaction.commit;

/** What a store can say of a commit whose outcome was unknown. */
public enum Resolution {
    COMMITTED,
    /** It had not happened when the store was asked. */
    NOT_COMMITTED,
    UNKNOWN
}
