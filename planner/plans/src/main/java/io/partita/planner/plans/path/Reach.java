package io.partita.planner.plans.path;

/** How much of a table a path may read, whatever the estimates say. The narrowest comes first. */
public enum Reach {
    /** The rows with given values of the first column of a key. */
    EQUALITY,
    /** The rows between two bounds, or with a prefix. */
    BOUNDED,
    /** The rows beyond one bound, those with NULL, or the first ones of an order. */
    OPEN,
    /** Every row, by a scan. */
    ALL
}
