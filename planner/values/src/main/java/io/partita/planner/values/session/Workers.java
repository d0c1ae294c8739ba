package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Who reads ahead. Work that no worker has begun is done by the thread that waits for it, so an executor that is
 * busy, or that runs everything at once, only makes reading slower.
 *
 * @param executor shared by all statements; its tasks never wait for each other or for a reader
 * @param parallelism how many requests one statement may have under way
 * @param pause waits between two attempts
 */
public record Workers(Executor executor, int parallelism, Pause pause) {
    private static final Duration STEP = Duration.ofMillis(100);

    public Workers {
        if (parallelism < 1) {
            throw new IllegalArgumentException("at least one request must be under way, not " + parallelism);
        }
    }

    /** Waits. */
    @FunctionalInterface
    public interface Pause {
        /**
         * Waits this long.
         *
         * @throws InterruptedException if the thread is interrupted meanwhile
         */
        void pause(Duration duration) throws InterruptedException;

        /** A pause of at most this length, which differs between callers so that they do not collide again. */
        default Duration spread(Duration longest) {
            return longest;
        }

        /**
         * Waits this long, unless the execution has to stop.
         *
         * @throws QueryException CANCELLED or TIMED_OUT
         */
        default void inSteps(Duration duration, Execution execution) {
            Duration left = duration;
            while (!left.isZero()) {
                execution.checkRunning();
                Duration step = left.compareTo(STEP) < 0 ? left : STEP;
                try {
                    pause(step);
                } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                    throw QueryException.of(QueryErrorCode.CANCELLED, "the statement was interrupted", stopped);
                }
                left = left.minus(step);
            }
        }
    }
}
