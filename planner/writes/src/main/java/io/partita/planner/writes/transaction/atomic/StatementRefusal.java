package io.partita.planner.writes.transaction.atomic;

import io.partita.engine.api.Capabilities;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.statement.WriteExecutor;
import io.partita.planner.writes.transaction.TransactionRefusals;
import io.partita.planner.writes.transaction.atomic.AtomicAttempt.Extent;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Words the failure of a write with autocommit that cannot be one transaction, with a statement that works in its place. */
record StatementRefusal(WritePlan plan, @Nullable StatementRules rules, Execution execution, Capabilities store) {
    /**
     * Returns any other failure as it is.
     *
     * @param hasWrites whether the statement had come to its first write
     */
    QueryException of(QueryException cause, Extent extent, boolean hasWrites) {
        boolean isTooLarge = cause.code() == QueryErrorCode.TRANSACTION_TOO_LARGE;
        String size = "the statement is too large (" + TransactionRefusals.excess(cause) + ")";
        if (extent == Extent.PART || WriteExecutor.writesOneItem(plan)) {
            if (isTooLarge) {
                return cause.reworded(size
                        + ", and a row is written together with its cascades: change or delete the children first");
            }
            return cause.isDenial() && hasWrites && plan.computesReturned()
                    ? cause.reworded(
                            cause.getMessage()
                                    + "; a RETURNING that computes needs a transaction, which reads the row first, so return only columns if the policy forbids that")
                    : cause;
        } else if (isTooLarge) {
            return cause.reworded(size + ", and has written nothing. "
                    + (execution.options().allowsDrafts(store)
                            ? "It would stay atomic if the user could also create, alter and drop its tables. "
                            : "")
                    + cure());
        } else if (hasWrites && AtomicStatement.isTooLarge(cause)) {
            return cause.reworded(
                    cause.getMessage() + ". The statement is one transaction, and has written nothing. " + cure());
        }
        return hasWrites && cause.isDenial()
                ? cause.reworded(cause.getMessage()
                        + ". The statement is one transaction, which a policy may refuse although it allows each write. "
                        + cureInParts())
                : cause;
    }

    /** A job cannot take back a cascade. */
    private String cure() {
        String text = execution.writeText();
        if (text == null || (rules != null && rules.mayCascade())) {
            return cureInParts();
        }
        String job = String.format(Locale.ROOT, "JOB(job_%08x)", text.strip().hashCode());
        return "The hint IN_PARTS writes row by row, and keeps the rows before a failure. A job runs once, and can be resumed and undone until you drop it: "
                + HintedWrite.of(text, job);
    }

    private String cureInParts() {
        String text = execution.writeText();
        return text == null
                ? "Write fewer rows at a time, or set atomicStatements=false, which keeps the rows before a failure"
                : "This writes row by row, and keeps the rows before a failure: " + HintedWrite.of(text, "IN_PARTS");
    }
}
