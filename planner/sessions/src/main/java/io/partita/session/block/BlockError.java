package io.partita.session.block;

/** The errors that a block finds itself, with their SQLSTATEs. */
public enum BlockError {
    AMBIGUOUS_NAME("42702"),
    NO_SUCH_COLUMN("42703"),
    /** A statement does not fit its INTO, or lacks one. */
    BLOCK_SYNTAX("42601"),
    UNKNOWN_CONDITION("42704"),
    /** The block has something that Partita leaves out. */
    NOT_IN_BLOCK("0AP02"),
    SEVERAL_VALUES("21000"),

    NULL_NOT_ALLOWED("22004"),
    INVALID_VALUE("22023"),
    /** A record is read before it has a row. */
    NO_VALUE_YET("55000"),
    RAISED("P0001"),
    NO_ROW("P0002"),
    TOO_MANY_ROWS("P0003"),
    /** The connection could not return to a savepoint. */
    ROLLED_BACK("40000");

    private final String sqlState;

    BlockError(String sqlState) {
        this.sqlState = sqlState;
    }

    public String sqlState() {
        return sqlState;
    }

    public BlockFailure of(String message) {
        return new BlockFailure(sqlState, this == NOT_IN_BLOCK ? "0A000" : sqlState, message, null);
    }
}
