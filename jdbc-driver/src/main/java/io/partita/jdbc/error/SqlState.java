package io.partita.jdbc.error;

/** The SQLSTATEs of the refusals that the driver itself utters; those of statements come from the query layer. */
public enum SqlState {
    /** Parameter without a value. */
    PARAMETER_NOT_SET("07001"),
    /** A statement that returns rows where a count is wanted, or the other way round. */
    WRONG_KIND_OF_RESULT("07005"),
    /** Text given to a statement that has its own. */
    WRONG_KIND_OF_STATEMENT("HY010"),
    /** A value that cannot become what the caller asked for. */
    NO_SUCH_CONVERSION("07006"),
    /** No parameter or column of this number. */
    NO_SUCH_INDEX("07009"),
    CANNOT_CONNECT("08001"),
    CONNECTION_CLOSED("08003"),
    CONNECTION_LOST("08006"),
    /** The "optional feature not implemented" of SQL/CLI. HikariCP would discard the connection at 0A000. */
    METHOD_NOT_SUPPORTED("HYC00"),
    /** Of {@code getParentLogger}, which has no connection to lose. */
    NO_LOGGER("0A000"),
    /** Another result set or value than the caller asked for. */
    OPTION_CHANGED("01S02"),
    TEXT_TOO_LONG("22001"),
    BAD_ENCODING("22021"),
    NUMBER_OUT_OF_RANGE("22003"),
    NO_DATE_OR_TIME("22007"),
    NO_SUCH_VALUE("22018"),
    INVALID_VALUE("22023"),
    /** A line of COPY that is no row. */
    BAD_COPY_DATA("22P04"),
    NO_CURRENT_ROW("24000"),
    NO_TRANSACTION("25P01"),
    /** A statement after an error in its transaction. */
    FAILED_TRANSACTION("25P02"),
    /** What cannot be done before the transaction has ended. */
    TRANSACTION_IN_PROGRESS("25001"),
    NO_SAVEPOINT("3B001"),
    READ_ONLY("25006"),
    NO_SUCH_COLUMN("42703"),
    OBJECT_CLOSED("55000"),
    STATEMENT_TOO_COMPLEX("54001"),
    NO_ROOM("53100"),
    BUFFER_FULL("54P03"),
    /** The reader or writer of COPY has failed. */
    STREAM_FAILED("58030"),
    DRIVER_DEFECT("XX000");

    private final String code;

    SqlState(String code) {
        this.code = code;
    }

    /** Five characters. */
    public String code() {
        return code;
    }
}
