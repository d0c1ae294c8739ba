package io.partita.session.wire;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.BrokenConstraint;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import org.jspecify.annotations.Nullable;

/**
 * A failure of the query layer on its way to the client.
 *
 * @param message without the position
 * @param storeCode of the store's failure that caused it, or null
 */
public record Failure(
        QueryErrorCode code,
        String message,
        Position position,
        @Nullable ErrorCode storeCode,
        String storeMessage,
        @Nullable PostgresqlState state,
        @Nullable BrokenConstraint constraint) {
    public static Failure of(QueryException failure) {
        Position position = failure.position();
        String message = String.valueOf(failure.getMessage())
                .substring(position.equals(Position.NONE) ? 0 : (position + ": ").length());
        return failure.getCause() instanceof StoreException cause
                ? new Failure(
                        failure.code(),
                        message,
                        position,
                        cause.code(),
                        String.valueOf(cause.getMessage()),
                        null,
                        failure.constraint())
                : new Failure(
                        failure.code(), message, position, null, "", failure.postgresqlState(), failure.constraint());
    }

    public QueryException exception() {
        QueryException failure = storeCode == null
                ? new QueryException(code, message, position).inPostgresql(state)
                : QueryException.of(code, message, position, new StoreException(storeCode, storeMessage));
        return failure.breaking(constraint);
    }
}
