package io.partita.jdbc.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SqlErrorsTest {
    private static final Map<ErrorCode, Expected> STORE = new EnumMap<>(Map.ofEntries(
            expect(ErrorCode.VALIDATION, "42000", SQLSyntaxErrorException.class),
            expect(ErrorCode.RESOURCE_NOT_FOUND, "42P01", SQLSyntaxErrorException.class),
            expect(ErrorCode.RESOURCE_IN_USE, "55006", SQLNonTransientException.class),
            expect(ErrorCode.CONDITIONAL_CHECK_FAILED, "23P01", SQLIntegrityConstraintViolationException.class),
            expect(ErrorCode.DUPLICATE_ITEM, "23505", SQLIntegrityConstraintViolationException.class),
            expect(ErrorCode.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED, "54000", SQLNonTransientException.class),
            expect(ErrorCode.TRANSACTION_CONFLICT, "40001", SQLTransactionRollbackException.class),
            expect(ErrorCode.TRANSACTION_CANCELED, "40001", SQLTransactionRollbackException.class),
            expect(ErrorCode.TRANSACTION_IN_PROGRESS, "55006", SQLTransientException.class),
            expect(ErrorCode.TOKEN_MISMATCH, "42000", SQLNonTransientException.class),
            expect(ErrorCode.LIMIT_EXCEEDED, "54000", SQLTransientException.class),
            expect(ErrorCode.THROTTLED, "53400", SQLTransientException.class),
            expect(ErrorCode.ACCESS_DENIED, "28000", SQLInvalidAuthorizationSpecException.class),
            expect(ErrorCode.NOT_SUPPORTED, "42P99", SQLSyntaxErrorException.class),
            expect(ErrorCode.LOCKED, "08001", SQLTransientConnectionException.class),
            expect(ErrorCode.FOREIGN_DATA, "08001", SQLNonTransientConnectionException.class),
            expect(ErrorCode.STORAGE_FULL, "53100", SQLTransientException.class),
            expect(ErrorCode.CORRUPTION, "XX001", SQLNonTransientException.class),
            expect(ErrorCode.UNAVAILABLE, "08006", SQLNonTransientConnectionException.class),
            expect(ErrorCode.MOVED, "08006", SQLNonTransientConnectionException.class),
            expect(ErrorCode.GUARDED, "40001", SQLTransactionRollbackException.class),
            expect(ErrorCode.SNAPSHOT_GONE, "72000", SQLTransientException.class),
            expect(ErrorCode.TRIMMED, "72000", SQLNonTransientException.class),
            expect(ErrorCode.ITERATOR_EXPIRED, "72000", SQLNonTransientException.class),
            expect(ErrorCode.BACKUP_NOT_FOUND, "42704", SQLSyntaxErrorException.class),
            expect(ErrorCode.BACKUP_IN_USE, "55006", SQLNonTransientException.class),
            expect(ErrorCode.RECOVERY_OFF, "55000", SQLNonTransientException.class),
            expect(ErrorCode.OUTSIDE_WINDOW, "22008", SQLDataException.class),
            expect(ErrorCode.UNKNOWN_OUTCOME, "08007", SQLNonTransientConnectionException.class),
            expect(ErrorCode.INTERNAL, "XX000", SQLNonTransientException.class)));

    private record Expected(String state, Class<? extends SQLException> type) {}

    private static Map.Entry<ErrorCode, Expected> expect(
            ErrorCode code, String state, Class<? extends SQLException> type) {
        return Map.entry(code, new Expected(state, type));
    }

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void tellsFailuresOfTheStore(ErrorCode code) {
        Expected expected = STORE.get(code);
        StoreException failure = new StoreException(code, "what happened");
        assertIs(SqlErrors.of(failure), expected.state(), expected.type());
        assertIs(SqlErrors.of(QueryException.of(failure)), expected.state(), expected.type());
        assertThat((Throwable) SqlErrors.of(failure))
                .hasMessage(
                        switch (code) {
                            case SNAPSHOT_GONE ->
                                "what happened. Run the statement or its transaction again; if it takes longer than snapshotAge, raise that";
                            case RECOVERY_OFF -> "what happened. Switch it on with ALTER TABLE ... SET (pitr = true)";
                            default -> "what happened";
                        })
                .hasCause(failure);
    }

    @ParameterizedTest
    @EnumSource(value = QueryErrorCode.class, names = "STORE", mode = EnumSource.Mode.EXCLUDE)
    void tellsFailuresOfStatementsByTheirOwnStates(QueryErrorCode code) {
        Class<? extends SQLException> type = switch (code) {
            case SESSION_CLOSED -> SQLNonTransientConnectionException.class;
            case TIMED_OUT -> SQLTimeoutException.class;
            case INVALID_VALUE,
                    SEQUENCE_EXHAUSTED,
                    INVALID_TEXT,
                    INVALID_LABEL,
                    NUMBER_OUT_OF_RANGE,
                    DIVISION_BY_ZERO,
                    VALUE_TOO_LARGE,
                    TOO_LONG_FOR_TYPE -> SQLDataException.class;
            case NULL_KEY, DUPLICATE_KEY, FOREIGN_KEY_VIOLATION, CHECK_VIOLATION, CONDITION_FAILED ->
                SQLIntegrityConstraintViolationException.class;
            case TRANSACTION_CONFLICT, DEADLOCK -> SQLTransactionRollbackException.class;
            case OUTCOME_UNKNOWN -> SQLNonTransientConnectionException.class;
            case PARAMETER_MISMATCH,
                    MORE_THAN_ONE_ROW,
                    SCAN_REFUSED,
                    BUDGET_EXCEEDED,
                    WRITE_BUDGET_EXCEEDED,
                    MEMORY_EXCEEDED,
                    SPILL_EXCEEDED,
                    SPILL_FAILED,
                    RECURSION_TOO_DEEP,
                    LIMIT_EXCEEDED,
                    TOO_COMPLEX,
                    TRANSACTION_TOO_LARGE,
                    TRANSACTION_REFUSED,
                    LOCK_NOT_AVAILABLE,
                    NOTHING_DRAWN,
                    WRONG_STATE,
                    OUTSIDE_OF_VIEW,
                    TERMINATED,
                    IDLE_TRANSACTION,
                    UNKNOWN_DATABASE,
                    OBJECT_IN_USE,
                    DEPENDENT_OBJECTS,
                    NOT_SUPPORTED,
                    CANCELLED -> SQLNonTransientException.class;
            default -> SQLSyntaxErrorException.class;
        };
        assertIs(SqlErrors.of(new QueryException(code, "what happened")), code.sqlState(), type);
    }

    @ParameterizedTest
    @EnumSource(
            value = QueryErrorCode.class,
            names = {"STORE", "TERMINATED", "SESSION_CLOSED", "TIMED_OUT", "OUTCOME_UNKNOWN"},
            mode = EnumSource.Mode.EXCLUDE)
    void noRefusalOfAStatementCostsAPoolItsConnection(QueryErrorCode code) {
        SQLException told = SqlErrors.of(new QueryException(code, "refused"));
        assertThat(told.getSQLState()).doesNotStartWith("08").isNotIn("0A000", "57P01", "57P02", "57P03", "01002");
        assertThat((Throwable) told).isNotInstanceOf(SQLTimeoutException.class);
    }

    @Test
    void callsADefectADefect() {
        assertIs(SqlErrors.of(new IllegalStateException("oops")), "XX000", SQLNonTransientException.class);
        assertThat((Throwable) SqlErrors.of(new IllegalStateException("oops"))).hasMessageContaining("oops");
        assertIs(SqlErrors.of(new StackOverflowError()), "54001", SQLNonTransientException.class);
    }

    private static void assertIs(SQLException told, String state, Class<? extends SQLException> type) {
        assertThat(told.getSQLState()).isEqualTo(state);
        assertThat((Throwable) told).isExactlyInstanceOf(type);
    }
}
