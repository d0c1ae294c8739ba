package io.partita.planner.binder.context;

/** What a function does beside returning a value. A query with one runs to its end, whichever rows the caller reads. */
public enum SideEffect {
    MOVES_SEQUENCE,
    /** It changes a setting, or cancels or ends a session. */
    AFFECTS_SESSION,
    LOCKS_FOR_CONNECTION,
    LOCKS_FOR_TRANSACTION,
    /** Stands beside one of the two above, unless the function only releases locks. */
    TAKES_LOCK
}
