package io.partita.engine.partitions.replicaset;

import io.partita.engine.partitions.keyspace.KeyRanges;

/**
 * Holds back the writes of some ranges while a view is opened. A pause only helps the view to succeed: it may end early or miss a write, and the
 * view checks afterwards whether one has overtaken it. Safe for any number of threads.
 */
@FunctionalInterface
public interface WritePauses {

    /** How many attempts at a view writes may overtake before the read fails. */
    int MOST_OVERTAKEN = 10;

    /**
     * Begins a pause, without blocking.
     *
     * @param id orders competing pauses, and is the same in all replica sets of a snapshot
     * @param overtaken how many earlier attempts a write has overtaken; a higher number goes first, and may last longer
     */
    Pause pause(KeyRanges ranges, long id, int overtaken);

    /** Ends when it is closed, or by itself after a limit. */
    interface Pause extends AutoCloseable {

        Pause NONE = new Pause() {
            @Override
            public void await() {}

            @Override
            public void close() {}
        };

        /** Waits until new writes are held back and earlier ones are applied, or until the pause has ended. */
        void await();

        @Override
        void close();
    }
}
