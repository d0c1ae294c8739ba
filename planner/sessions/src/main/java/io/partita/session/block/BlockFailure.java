package io.partita.session.block;

import io.partita.parser.syntax.ErrorConditions;
import org.jspecify.annotations.Nullable;

/** An error in a block. Its cause is the connection's own error, unless the block itself has raised it. */
public final class BlockFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final String sqlState;
    private final String stateInHandlers;

    /** The text of a RAISE without its detail and hint; null for any other error. */
    private final @Nullable String raised;

    /** An error with the SQLSTATE that the client gets, and the one by which PostgreSQL knows it. */
    public BlockFailure(String sqlState, String stateInHandlers, String message, @Nullable Throwable cause) {
        this(sqlState, stateInHandlers, message, null, cause);
    }

    private BlockFailure(
            String sqlState,
            String stateInHandlers,
            String message,
            @Nullable String raised,
            @Nullable Throwable cause) {
        super(message, cause);
        this.sqlState = sqlState;
        this.stateInHandlers = stateInHandlers;
        this.raised = raised;
    }

    /** The error of a RAISE. */
    static BlockFailure raised(String state, String text, String furtherLines) {
        return new BlockFailure(state, state, text + furtherLines, text, null);
    }

    public String sqlState() {
        return sqlState;
    }

    String stateInHandlers() {
        return stateInHandlers;
    }

    String messageInHandlers() {
        return raised == null ? String.valueOf(getMessage()) : raised;
    }

    /** Whether a handler may take it. */
    public boolean isCatchable() {
        return ErrorConditions.isCatchable(stateInHandlers);
    }

    /** Whether a handler takes it that names the beginning of a SQLSTATE. OTHERS names none. */
    boolean isTakenBy(String beginning) {
        return isCatchable()
                && stateInHandlers.startsWith(beginning)
                && (!beginning.isEmpty() || raised != null || !ErrorConditions.mayBeOfPartita(stateInHandlers));
    }

    BlockFailure reworded(String message) {
        return new BlockFailure(sqlState, stateInHandlers, message, raised, getCause());
    }
}
