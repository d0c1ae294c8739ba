package io.partita.session.block;

import io.partita.parser.syntax.ErrorConditions;
import org.jspecify.annotations.Nullable;

/** An error in a block. Its cause is the connection's own error, unless the block itself has raised it. */
public final class BlockFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final String sqlState;
    private final String stateInHandlers;

    /** An error with the SQLSTATE that the client gets, and the one by which PostgreSQL knows it. */
    public BlockFailure(String sqlState, String stateInHandlers, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.sqlState = sqlState;
        this.stateInHandlers = stateInHandlers;
    }

    public String sqlState() {
        return sqlState;
    }

    String stateInHandlers() {
        return stateInHandlers;
    }

    /** Whether a handler may take it. */
    public boolean isCatchable() {
        return ErrorConditions.isCatchable(stateInHandlers);
    }

    BlockFailure reworded(String message) {
        return new BlockFailure(sqlState, stateInHandlers, message, getCause());
    }
}
