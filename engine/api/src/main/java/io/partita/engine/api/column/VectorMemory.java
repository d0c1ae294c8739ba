package io.partita.engine.api.column;

/** Bounds what some expressions hold between batches. For one thread. */
public final class VectorMemory {

    private static final long MOST_BYTES =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);

    private long held;

    /** The values of a batch are too large. The page has to be computed row by row. */
    public static final class Exceeded extends RuntimeException {

        private static final long serialVersionUID = 1;

        public Exceeded() {
            super(null, null, false, false);
        }
    }

    /** Whether results may be kept that could be computed again. */
    boolean hasRoom() {
        return held < MOST_BYTES / 2;
    }

    /**
     * Counts more bytes, or fewer.
     *
     * @throws Exceeded if they are too many
     */
    void hold(long bytes) {
        held += bytes;
        if (held > 2 * MOST_BYTES) {
            throw new Exceeded();
        }
    }
}
