package io.partita.tck.sql.work;

/** A kind of work that is counted. */
enum Effort {
    /** Keys that are put or deleted. */
    KEYS,
    /** The bytes of those keys and of their values. */
    BYTES,
    LOOKUPS,
    SEEKS,
    /** Entries that walks over ranges have reached. */
    STEPS,
    /** Batches in the log of the store. */
    COMMITS,
    SYNCS,
    /** Tasks that the engine has left to another thread. */
    HANDOVERS
}
