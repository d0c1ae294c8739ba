package io.partita.engine.partitions.metadata;

/**
 * Numbers the sets of commands that replicas can apply. A cluster rises to the lowest level of its nodes, and
 * never falls. A release that adds a command, or changes the meaning of one, adds a level.
 */
public final class FeatureLevel {
    /** The level of release 0.1.0, at which every cluster starts. */
    public static final int INITIAL = 1;

    /** Release 0.2.0 adds transactions, string sizes in UTF-16 code units, and the times of throughput changes. */
    public static final int TRANSACTIONS = 2;

    /** Release 0.3.0 adds commit times, snapshots, commits without a central ledger, schema records, and reductions. */
    public static final int COMMIT_TIMES = 3;

    /** Release 0.4.0 adds ordered tables and indexes, queues of locks, shared locks, optimistic and witnessed reads, marks of snapshots, and expiry as a part of a transaction. */
    public static final int ORDERED_KEYS = 4;

    /** Release 0.5.0 adds conversions, kept locks, and the names that a change reserves. */
    public static final int CONVERSIONS = 5;

    /** Release 0.6.0 adds sorted runs, forks of tables, colocation, and locks at the leaders of their rows. */
    public static final int RUNS = 6;

    /** The highest level that this program supports. */
    public static final int CURRENT = RUNS;

    private FeatureLevel() {}
}
