package io.partita.planner.values.session;

/** What a transaction checks when it commits. */
public enum Isolation {
    /** What its writes depend on. */
    READ_COMMITTED,
    /** Also all that it has read. Ranges can be checked only on Partita's engine. */
    SERIALIZABLE
}
