package io.partita.planner.execute.write.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the constraints and hidden attributes of a table add to the writes of one statement. */
public interface StatementRules {
    /** Keeps the rules in one transaction. After a failure, the caller takes the writes back and drops the step. */
    interface Step {
        /** Evaluates writes of rows in their order. */
        List<WriteOutcome> writeEach(List<WriteRequest> requests);

        /** Writes what the rows since the last call entail, and checks their constraints. */
        void finish();
    }

    Step begin(Transaction transaction);

    /** Whether no row can need a later one to keep a constraint. The rows of {@code SET m = m + 1} do, if {@code m} is unique. */
    boolean areRowsIndependent();

    /** Asks to write without the rules, after the store has refused an attempt with them. If the answer is yes, it has warned. */
    boolean waive(StoreException refusal);

    /** Executes the statement in an open transaction, which takes it back if it fails. */
    <T> T inTransaction(Transaction transaction, ItemStore store, Function<ItemStore, T> statement);

    /**
     * A store on which each write has its own outcome, as the entries of a batch have.
     *
     * @param transaction that the writes join, or null for autocommit
     */
    ItemStore forEachRow(@Nullable Transaction transaction, ItemStore store);
}
