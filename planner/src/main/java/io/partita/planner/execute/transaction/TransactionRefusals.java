package io.partita.planner.execute.transaction;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;

/** What a transaction refuses though the store below would not, as a store has to say it; {@link QueryException#of} unwraps it. */
final class TransactionRefusals {
    private TransactionRefusals() {}

    static StoreException tooLarge(String message) {
        return of(QueryErrorCode.TRANSACTION_TOO_LARGE, message);
    }

    static StoreException notPossible(String message) {
        return of(QueryErrorCode.TRANSACTION_REFUSED, message);
    }

    private static StoreException of(QueryErrorCode code, String message) {
        return new StoreException(ErrorCode.NOT_SUPPORTED, message, new QueryException(code, message));
    }
}
