package io.partita.planner.statements.service;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.statement.StatementAccess;

/**
 * What an INSERT, UPDATE or DELETE writes.
 *
 * @param key the item that it is about
 */
record BoundWrite(WriteRequest request, PrimaryKey key, StatementAccess access) {

    /** What the statement fails with if this is why its write was not done: to an INSERT, a false condition is an item. */
    StoreException refusal(StoreException failure) {
        return access.action() == StatementAccess.Action.INSERT && failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED
                ? new StoreException(ErrorCode.DUPLICATE_ITEM, "Duplicate primary key exists in table")
                : failure;
    }

    boolean isReturning() {
        return request.options().returnValues() != ReturnValues.NONE;
    }
}
