package io.partita.pgwire.frame;

/** Unwinds the thread of a connection that cannot go on. */
public final class ConnectionEnd extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param cause an SQLException if the client can still be told why */
    public ConnectionEnd(Exception cause) {
        super(cause);
    }
}
