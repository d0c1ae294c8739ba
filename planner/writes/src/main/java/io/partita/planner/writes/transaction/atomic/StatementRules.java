package io.partita.planner.writes.transaction.atomic;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.writes.transaction.Transaction;
import java.util.List;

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

    /** Whether a foreign key may make the writes change other rows. */
    boolean mayCascade();

    /** Asks to write without the rules, after the store has refused an attempt with them. If the answer is yes, it has warned. */
    boolean waive(StoreException refusal);
}
