package io.partita.planner.statements.execute;

import io.partita.planner.queries.RowCursor;

/** What executing a statement gives. */
public sealed interface Outcome {

    /** Rows; the cursor is the caller's to close. */
    record Rows(RowCursor cursor) implements Outcome {}

    /** How many items were written. */
    record Count(long items) implements Outcome {}

    /** Nothing, as of a definition. */
    record Done() implements Outcome {}
}
