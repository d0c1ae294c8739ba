package io.partita.planner.values.error;

/** Every way in which the query layer refuses a statement, with its SQLSTATE. */
public enum QueryErrorCode {
    /** The text is not a statement. */
    SYNTAX("42601"),
    /** A statement that the language has and this version does not execute yet. */
    NOT_SUPPORTED_YET("42P99"),
    /** Something that PostgreSQL has and Partita leaves out. At the usual 0A000, a pool would discard the connection. */
    NOT_SUPPORTED("0AP02"),
    UNKNOWN_TABLE("42P01"),
    UNKNOWN_INDEX("42704"),
    UNKNOWN_COLUMN("42703"),
    AMBIGUOUS_NAME("42702"),
    DUPLICATE_TABLE("42P07"),
    /** A type or a label that exists already. */
    DUPLICATE_OBJECT("42710"),
    /** A value for a generated column. */
    GENERATED_COLUMN("428C9"),
    /** A view where only a table can stand, or the other way round. */
    WRONG_OBJECT("42809"),
    /** A view that reads itself, or whose text or nesting is beyond the bounds. */
    INVALID_DEFINITION("42P17"),
    UNKNOWN_FUNCTION("42883"),
    /** A value of a type that the operator, function or key attribute does not take. */
    TYPE_MISMATCH("42804"),
    /** The statement has a meaning that the rules of the language forbid. */
    INVALID_STATEMENT("42000"),
    /** A parameter without a value, or one too many. */
    PARAMETER_MISMATCH("07001"),
    /** A subquery that stands for one value has more of them. */
    MORE_THAN_ONE_ROW("21000"),
    INVALID_VALUE("22023"),
    /** Text that is no value of the type that a column has. */
    INVALID_TEXT("22018"),
    /** Text that is no label of an enum. */
    INVALID_LABEL("22P02"),
    NUMBER_OUT_OF_RANGE("22003"),
    DIVISION_BY_ZERO("22012"),
    /** An item, key or document beyond the limits of the data model. */
    VALUE_TOO_LARGE("22001"),
    /** Longer than its declared type allows, and not beyond a limit of Partita. */
    TOO_LONG_FOR_TYPE("22001"),
    NULL_KEY("23502"),
    DUPLICATE_KEY("23505"),
    FOREIGN_KEY_VIOLATION("23503"),
    CHECK_VIOLATION("23514"),
    /** A view WITH CHECK OPTION would not show a row that is written through it. */
    OUTSIDE_OF_VIEW("44000"),
    /** A foreign key depends on what the statement would drop or change. */
    DEPENDENT_OBJECTS("2BP01"),
    SEQUENCE_EXHAUSTED("2200H"),
    /** CURRVAL before NEXTVAL. */
    NOTHING_DRAWN("55000"),
    /** A job or a materialized view is in a state that does not allow the statement. */
    WRONG_STATE("55000"),
    /** The condition of a keyed write was false, in the partiql dialect. */
    CONDITION_FAILED("23P01"),
    /** A table would have more indexes than it can. */
    LIMIT_EXCEEDED("54000"),
    /** The scan policy refuses the statement. */
    SCAN_REFUSED("54P01"),
    /** The statement would pass its budget of read units. */
    BUDGET_EXCEEDED("54P02"),
    /** The statement has spent its budget of write units. */
    WRITE_BUDGET_EXCEEDED("54P06"),
    /** Rows in memory would pass the bound. */
    MEMORY_EXCEEDED("54P03"),
    /** Temporary files would pass their bound. */
    SPILL_EXCEEDED("54P05"),
    /** A temporary file cannot be written or read. */
    SPILL_FAILED("53100"),
    /** A recursive common table does not end. */
    RECURSION_TOO_DEEP("54001"),
    /** The plan of a statement would be too large. */
    TOO_COMPLEX("54001"),
    /** More items, bytes or conditions than one transaction can have. */
    TRANSACTION_TOO_LARGE("54P04"),
    /** What cannot be done in a transaction, or in one of this isolation, or not by this store. */
    TRANSACTION_REFUSED("0AP01"),
    /** Others changed what the transaction depends on: it may succeed when it is run again. */
    TRANSACTION_CONFLICT("40001"),
    /** Transactions wait for each other's locks, and this one has given way. */
    DEADLOCK("40P01"),
    /** Another transaction holds the lock of a row, and the statement waits no longer. */
    LOCK_NOT_AVAILABLE("55P03"),
    /** A transaction may have been committed or not. */
    OUTCOME_UNKNOWN("08007"),
    CANCELLED("57014"),
    /** Only ever for a time-out that the caller set. */
    TIMED_OUT("57P05"),
    SESSION_CLOSED("08003"),
    /** An operator has ended the session. */
    TERMINATED("57P01"),
    /** The session has ended, because its transaction was idle for too long. */
    IDLE_TRANSACTION("25P03"),
    UNKNOWN_DATABASE("3D000"),
    DUPLICATE_DATABASE("42P04"),
    /** A database has sessions. */
    OBJECT_IN_USE("55006"),
    /** A failure that the store reported; the cause is its exception, and the SQLSTATE follows from its code. */
    STORE("58000");

    private final String sqlState;

    QueryErrorCode(String sqlState) {
        this.sqlState = sqlState;
    }

    public String sqlState() {
        return sqlState;
    }
}
