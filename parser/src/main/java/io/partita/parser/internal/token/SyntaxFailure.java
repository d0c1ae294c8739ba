package io.partita.parser.internal.token;

import io.partita.parser.syntax.Position;

/** The text is not a statement. The public exception is made of this one at the module's door. */
public final class SyntaxFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Position position;
    private final boolean isUnsupported;

    public SyntaxFailure(String message, Position position, boolean isUnsupported) {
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
