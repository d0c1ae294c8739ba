package io.partita.planner.model.session;

/** What a transaction checks when it commits. */
public enum Isolation {
    /** What its writes depend on. */
    READ_COMMITTED,
    /** Also every item that it has read. Only items that are read by key can be checked. */
    SERIALIZABLE
}
