package io.partita.faults.world;

/** What a world certainly has. A search for one kind of defect needs fewer worlds with it. */
public enum Focus {
    /** The seed decides everything. */
    NONE,
    /** Several clients that commit transactions. */
    TRANSACTIONS,
    /** Splits and moves. */
    PARTITIONS,

    /** Transactions while partitions move, on nodes whose clocks are far apart. */
    TIMES,
    /** Clients that add columns. */
    SCHEMAS,
    /** Clients that lock rows. */
    LOCKS,
    /** A stream that is read while partitions split and move. */
    STREAMS,
    /** Tables with point-in-time recovery, which are restored while their partitions split and move. */
    BACKUPS,
    /** SQL tables that leave their replica set and gather again, beside transactions, index reads and locks. */
    COLOCATION,
    /** A node that can be spared, and an operator who removes it. */
    REMOVAL
}
