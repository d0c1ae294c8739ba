package io.partita.parser;

import io.partita.parser.syntax.Position;

/**
 * The text is not a statement. The message says where, what was expected, and shows the line with a caret.
 */
public final class SyntaxException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Position position;
    private final boolean isUnsupported;

    public SyntaxException(String message, Position position) {
        this(message, position, false);
    }

    SyntaxException(String message, Position position, boolean isUnsupported) {
        super(message);
        this.isUnsupported = isUnsupported;
        this.position = position;
    }

    public Position position() {
        return position;
    }

    /** Whether the text is a statement of another database that Partita does not support. */
    public boolean isUnsupported() {
        return isUnsupported;
    }
}
