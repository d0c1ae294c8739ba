package io.partita.planner.binder.partiql;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Locale;

/** What is said of statements that are not of the dialect, in the words of the service as far as they are known. */
public final class PartiqlRefusals {
    private PartiqlRefusals() {}

    public static QueryException invalid(String message) {
        return new QueryException(QueryErrorCode.INVALID_STATEMENT, message);
    }

    static QueryException invalid(String message, Position position) {
        return invalid(message + at(position));
    }

    static QueryException unexpectedToken() {
        return malformed("Unexpected token after expression");
    }

    static QueryException severalTables() {
        return invalid("Only Select from a Single Table or index supported");
    }

    static QueryException pathComponent(Position position) {
        return invalid("Unexpected path component", position);
    }

    /** What the store says of an update, without the name of the request member that a statement does not have. */
    static QueryException update(StoreException failure) {
        return invalid(String.valueOf(failure.getMessage()).replaceFirst("^Invalid UpdateExpression: ", ""));
    }

    /** The text is no statement. */
    public static QueryException malformed(String what) {
        return invalid("Statement wasn't well formed, can't be processed: " + what);
    }

    /** No SELECT, INSERT, UPDATE or DELETE. */
    public static QueryException noDataManipulation() {
        return malformed("Expected data manipulation");
    }

    /** A clause that other dialects have. */
    public static QueryException clause(String clause, Position position) {
        return invalid("Unsupported clause: " + clause + at(position));
    }

    /** An operator that other dialects have. */
    public static QueryException operator(String operator, Position position) {
        return invalid("Unsupported operator: " + operator + at(position));
    }

    public static QueryException function(String name, Position position) {
        return invalid("Unrecognized function: " + name.toLowerCase(Locale.ROOT) + at(position));
    }

    /** An operand of a type that an operator or a function does not take. */
    public static QueryException operandType(String operator, String type) {
        return new QueryException(QueryErrorCode.TYPE_MISMATCH, RefusalTexts.operandType(operator, type));
    }

    public static QueryException operandCount(String function, int count) {
        return invalid(RefusalTexts.operandCount(function, count));
    }

    public static QueryException keyType(String attribute) {
        return new QueryException(QueryErrorCode.TYPE_MISMATCH, RefusalTexts.keyType(attribute));
    }

    /** {@code  at line:column:length}, counted from 1. */
    public static String at(Position position) {
        return " at " + position.line() + ":" + position.column() + ":" + position.length();
    }
}
