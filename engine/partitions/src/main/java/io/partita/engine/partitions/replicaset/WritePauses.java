package io.partita.engine.partitions.replicaset;

import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.Comparator;

/**
 * Holds back the writes of some ranges while a view is opened. A pause only helps the view to succeed: it may end early or miss a write, and the
 * view checks afterwards whether one has overtaken it. Safe for any number of threads.
 */
@FunctionalInterface
public interface WritePauses {

    /** How many attempts at a view writes may overtake before the read fails. */
    int MOST_OVERTAKEN = 10;

    /** Begins a pause, without blocking. */
    Pause pause(KeyRanges ranges, Turn turn);

    /**
     * Orders competing pauses. It is the same in all replica sets of a snapshot.
     *
     * @param overtaken how many earlier attempts a write has overtaken; a higher number goes first, and may last longer
     * @param begunMillis by the date of the router. If dates differ, writes only wait longer
     * @param id of the view, which breaks ties
     */
    record Turn(int overtaken, long begunMillis, long id) {

        private static final Comparator<Turn> ORDER = Comparator.comparingInt(Turn::overtaken)
                .reversed()
                .thenComparingLong(Turn::begunMillis)
                .thenComparingLong(Turn::id);

        public boolean precedes(Turn other) {
            return ORDER.compare(this, other) < 0;
        }
    }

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
