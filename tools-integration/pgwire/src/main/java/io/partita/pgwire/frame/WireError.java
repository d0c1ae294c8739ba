package io.partita.pgwire.frame;

import io.partita.engine.api.error.ControlCharacters;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The refusals of the protocol itself, with PostgreSQL's SQLSTATEs. */
public enum WireError {
    PROTOCOL_VIOLATION("08P01"),
    NOT_SUPPORTED("0A000"),
    BAD_ENCODING("22021"),
    BAD_SETTING("22023"),
    BAD_TEXT("22P02"),
    BAD_BINARY("22P03"),
    IN_TRANSACTION("25001"),
    NO_TRANSACTION("25P01"),
    NO_STATEMENT("26000"),
    NOT_ADMITTED("28000"),
    WRONG_PASSWORD("28P01"),
    NO_PORTAL("34000"),
    NOT_PERMITTED("42501"),
    SYNTAX("42601"),
    OTHER_TYPE("42804"),
    DUPLICATE_PORTAL("42P03"),
    DUPLICATE_STATEMENT("42P05"),
    TOO_MANY_CONNECTIONS("53300"),
    ALLOWANCE_SPENT("53400"),
    LIMIT_EXCEEDED("54000"),
    PORTAL_DONE("55000"),
    CANCELLED("57014"),
    SHUTDOWN("57P01");

    private final String state;

    WireError(String state) {
        this.state = state;
    }

    public String state() {
        return state;
    }

    public SQLException of(String message) {
        return of(message, null);
    }

    public SQLException of(String message, @Nullable Throwable cause) {
        return new SQLException(ControlCharacters.escapedLines(message), state, cause);
    }
}
