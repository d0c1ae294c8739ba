package io.partita.planner.values.error;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.parser.syntax.Position;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The one exception of the query layer. Its message names the cause and the cure, and the position where there is text. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final QueryErrorCode code;
    private final transient Position position;
    private transient @Nullable BrokenConstraint constraint;
    private @Nullable PostgresqlState postgresqlState;
    private @Nullable HandlerState handlerState;

    public QueryException(QueryErrorCode code, String message) {
        this(code, message, Position.NONE, null);
    }

    /** The position is put in front of the message. */
    public QueryException(QueryErrorCode code, String message, Position position) {
        this(code, message, position, null);
    }

    private QueryException(QueryErrorCode code, String message, Position position, @Nullable Throwable cause) {
        super(position.equals(Position.NONE) ? message : position + ": " + message, cause);
        this.code = code;
        this.position = position;
        this.constraint = cause instanceof QueryException inner && inner.code == code ? inner.constraint : null;
        this.postgresqlState = code.sqlState().startsWith("22") ? PostgresqlState.of(cause) : null;
    }

    /**
     * A failure of the store under a statement, with the store's own message; what the statement itself is to blame for
     * gets the code of such mistakes. What the query layer has refused itself, in a store that it laid over another, comes back as it was.
     */
    public static QueryException of(StoreException failure) {
        if (failure.getCause() instanceof QueryException refusal) {
            return refusal;
        }
        return new QueryException(StoreFailures.codeOf(failure), LargeRows.message(failure), Position.NONE, failure);
    }

    /** A failure of the store or of the query layer, as the latter. */
    public static QueryException ofEither(RuntimeException failure) {
        return failure instanceof StoreException store ? of(store) : (QueryException) failure;
    }

    /** The same failure with a message and code that say more about the statement. */
    public static QueryException of(QueryErrorCode code, String message, Throwable cause) {
        return new QueryException(code, message, Position.NONE, cause);
    }

    /** A failure at a place of the text, and what it comes from. */
    public static QueryException of(QueryErrorCode code, String message, Position position, Throwable cause) {
        return new QueryException(code, message, position, cause);
    }

    /** For a table that is missing when a statement runs, so that no position applies. */
    public static QueryException unknownTable(String name) {
        return new QueryException(QueryErrorCode.UNKNOWN_TABLE, "there is no table \"" + name + "\"");
    }

    /** Whether a statement reports this failure rather than an earlier one: an unknown outcome must not stay hidden. */
    public boolean outweighs(@Nullable QueryException earlier) {
        return earlier == null || (isOutcomeUnknown() && !earlier.isOutcomeUnknown());
    }

    private boolean isOutcomeUnknown() {
        return getCause() instanceof StoreException store && store.code().outcome() == ErrorCode.Outcome.UNKNOWN;
    }

    public QueryErrorCode code() {
        return code;
    }

    /** Notes the SQLSTATE that the dialect {@code postgresql} reports in place of the code's. */
    public QueryException inPostgresql(@Nullable PostgresqlState state) {
        postgresqlState = state;
        return this;
    }

    public @Nullable PostgresqlState postgresqlState() {
        return postgresqlState;
    }

    /** Notes the SQLSTATE that the handlers of a block get in place of the code's. */
    public QueryException inHandlers(@Nullable HandlerState state) {
        handlerState = state;
        return this;
    }

    @Nullable
    HandlerState handlerState() {
        return handlerState;
    }

    /** Notes the constraint that a row breaks. */
    public QueryException breaking(String name, String table) {
        return breaking(new BrokenConstraint(name, table, List.of(), List.of()));
    }

    public QueryException breaking(@Nullable BrokenConstraint broken) {
        constraint = broken;
        return this;
    }

    /** The same failure with a cause. */
    public QueryException causedBy(StoreException refusal) {
        return of(code, String.valueOf(getMessage()), refusal).breaking(constraint);
    }

    /** The same failure with a message that says more. A refusal of the store stays its direct cause. */
    public QueryException reworded(String message) {
        return of(code, message, Objects.requireNonNullElse(getCause(), this)).breaking(constraint);
    }

    public @Nullable BrokenConstraint constraint() {
        return constraint;
    }

    /** Where in the text, or {@link Position#NONE}. */
    public Position position() {
        return position;
    }

    /** Whether a statement was refused for its names, types or values, and so may be right under newer definitions. */
    public boolean mayDependOnDefinitions() {
        return !(getCause() instanceof StoreException)
                && Stream.of("21", "22", "23", "42", "55000").anyMatch(code().sqlState()::startsWith);
    }

    /** Whether the store has refused a request for the user's rights. */
    public boolean isDenial() {
        return getCause() instanceof StoreException refusal && refusal.code() == ErrorCode.ACCESS_DENIED;
    }

    /** Whether an expression has failed for its values, as a division by zero does. */
    public boolean isOfValue() {
        return code.sqlState().startsWith("22") || getCause() instanceof UnfitValue;
    }

    /** Whether the values of one row have caused it, so that other rows may succeed. */
    public boolean isOfRow() {
        return isOfValue()
                || code.sqlState().startsWith("23")
                || code == QueryErrorCode.TYPE_MISMATCH
                || code == QueryErrorCode.GENERATED_COLUMN;
    }

    /** Tools look for PostgreSQL's words before they create the database. */
    public static QueryException unknownDatabase(String name) {
        return new QueryException(
                QueryErrorCode.UNKNOWN_DATABASE,
                "database \"" + name
                        + "\" does not exist; in the database partita, SHOW DATABASES lists them, and CREATE DATABASE adds one");
    }
}
