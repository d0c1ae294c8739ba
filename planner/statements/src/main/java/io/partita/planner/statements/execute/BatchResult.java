package io.partita.planner.statements.execute;

import io.partita.planner.queries.RowCursor;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.send.WriteResult;

/** What became of one statement of a batch. */
public sealed interface BatchResult {

    /**
     * It was executed.
     *
     * @param items how many items it wrote
     */
    record Done(long items) implements BatchResult {}

    /** It was executed, and has these rows, which the caller closes. A write has one for each item. */
    record Returned(RowCursor rows) implements BatchResult {}

    record Failed(QueryException failure) implements BatchResult {}

    static BatchResult of(WriteResult result) {
        return result instanceof WriteResult.Failure failure
                ? new Failed(failure.failure())
                : new Done(result.written().items());
    }

    static BatchResult of(Outcome outcome) {
        return outcome instanceof Outcome.Rows rows
                ? new Returned(rows.cursor())
                : new Done(outcome instanceof Outcome.Count count ? count.items() : 0);
    }
}
