package io.partita.planner.optimizer.estimate;

/** How far a plan may depart from the plain one, which prefers an equality on the first column of a key, and the table to its indexes. */
public enum Latitude {
    FREE,
    /** A global index does not replace a key of the table, because it may lag and the read has to be strong. */
    CURRENT_ROWS,
    /** The plain plan, for a statement whose better plan a policy has refused. */
    PLAIN
}
