package io.partita.planner.values.error;

import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;

/** What a failure of the store means for a statement. */
final class StoreFailures {
    private StoreFailures() {}

    static QueryErrorCode codeOf(StoreException failure) {
        return switch (failure.code()) {
            case VALIDATION -> ofValidation(failure.refusalReason());
            case RESOURCE_NOT_FOUND -> QueryErrorCode.UNKNOWN_TABLE;
            case CONDITIONAL_CHECK_FAILED -> QueryErrorCode.CONDITION_FAILED;
            case DUPLICATE_ITEM -> QueryErrorCode.DUPLICATE_KEY;
            default -> QueryErrorCode.STORE;
        };
    }

    private static QueryErrorCode ofValidation(RefusalReason reason) {
        return switch (reason) {
            case TRANSACTION_TOO_LARGE -> QueryErrorCode.TRANSACTION_TOO_LARGE;
            case KEY_OR_NAME_TOO_LARGE, ITEM_TOO_LARGE, TOO_LARGE -> QueryErrorCode.VALUE_TOO_LARGE;
            case NUMBER_OUT_OF_RANGE -> QueryErrorCode.NUMBER_OUT_OF_RANGE;
            case KEY_TYPE, STORED_OPERAND_TYPE, OPERAND_TYPE -> QueryErrorCode.TYPE_MISMATCH;
            case UNKNOWN_INDEX -> QueryErrorCode.UNKNOWN_INDEX;
            case EMPTY_STRING_KEY, MISSING_PARENT, INVALID_PATH -> QueryErrorCode.INVALID_VALUE;
            default -> QueryErrorCode.INVALID_STATEMENT;
        };
    }
}
