package io.partita.planner.catalog.constraint;

/** What a statement is about to do with a table, which decides for which changes it has to wait. */
public enum TableIntent {
    READ,
    WRITE,
    DEFINE
}
