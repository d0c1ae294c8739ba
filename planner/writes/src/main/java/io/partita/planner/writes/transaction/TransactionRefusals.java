package io.partita.planner.writes.transaction;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/** What a transaction refuses though the store below would not, as a store has to say it; {@link QueryException#of} unwraps it. */
public final class TransactionRefusals {
    private TransactionRefusals() {}

    /** The cause of a refusal for size. It says which limit was passed, without the cure, which differs with autocommit. */
    private static final class Excess extends Exception {
        private static final long serialVersionUID = 1L;

        Excess(String message) {
            super(message, null, false, false);
        }
    }

    static StoreException tooLarge(String excess, String cure) {
        return of(QueryException.of(QueryErrorCode.TRANSACTION_TOO_LARGE, excess + ": " + cure, new Excess(excess)));
    }

    /** The limit that a transaction has passed, in words. */
    public static String excess(QueryException tooLarge) {
        return tooLarge.getCause() instanceof Excess excess
                ? excess.getMessage()
                : "the store does not take its rows in one transaction";
    }

    static StoreException notPossible(String message) {
        return of(new QueryException(QueryErrorCode.TRANSACTION_REFUSED, message));
    }

    private static StoreException of(QueryException refusal) {
        return new StoreException(ErrorCode.NOT_SUPPORTED, refusal.getMessage(), refusal);
    }
}
