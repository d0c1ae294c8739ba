package io.partita.planner.execute.write.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Tries a statement that is too large for one transaction, and whose rows may depend on each other, without committing anything. In parts,
 * such a statement can break a constraint that it keeps as a whole. The rehearsal ends early when its memory is full.
 */
record Rehearsal(Transactions transactions, StatementRules rules, Execution execution) {
    private static final TransactionLimit NO_LIMIT = new TransactionLimit(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /**
     * Checks that the statement can be written in parts.
     *
     * @param excess why it does not fit into one transaction
     * @throws QueryException its own failure if it has one, or TRANSACTION_TOO_LARGE if only its parts break a constraint
     */
    void check(Function<ItemStore, ?> statement, String excess) {
        try {
            run((transaction, store) -> statement.apply(rules.forEachRow(transaction, store)));
        } catch (QueryException failure) {
            if (!isBetweenRows(failure)) {
                throw failure;
            }
            run((transaction, store) -> rules.inTransaction(transaction, store, statement));
            throw TransactionRefusals.indivisible(
                    excess,
                    "its parts would break a constraint",
                    "change fewer rows at a time, in an order in which each keeps the constraints",
                    failure);
        }
    }

    /** A failure of the real parts. A violation that the rehearsal has not met may still be due to the division alone. */
    static QueryException ofParts(QueryException failure) {
        return isBetweenRows(failure)
                ? QueryException.of(
                        QueryErrorCode.TRANSACTION_TOO_LARGE,
                        "the statement is too large for one transaction, and one of its parts breaks a constraint: "
                                + failure.getMessage(),
                        failure)
                : failure;
    }

    private static boolean isBetweenRows(QueryException failure) {
        return failure.code() == QueryErrorCode.DUPLICATE_KEY || failure.code() == QueryErrorCode.FOREIGN_KEY_VIOLATION;
    }

    private void run(BiFunction<Transaction, ItemStore, ?> work) {
        Transaction transaction = transactions.begin(Isolation.READ_COMMITTED);
        ItemStore store = transaction.begin(
                new StatementOrigin(1, "", false), false, execution.options().transactions());
        transaction.limitTo(NO_LIMIT, execution.options().maxIntermediateBytes());
        try {
            Object unused = work.apply(transaction, store);
        } catch (QueryException failure) {
            if (!AtomicStatement.isTooLarge(failure)) {
                throw failure;
            }
        }
    }
}
