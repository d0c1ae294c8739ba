package io.partita.shell.trigger;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits between attempts, and says why.
 *
 * @param notes gets a line for the person who runs the trigger
 */
public record Attempts(InstantSource clock, Pause pause, Consumer<String> notes) {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final int MOST_DOUBLINGS = 8;

    /** Waits. */
    @FunctionalInterface
    public interface Pause {
        void pause(Duration duration) throws InterruptedException;
    }

    /** Waits after so many failures: from 0.1 to 25.6 seconds. */
    void backOff(int failures) throws InterruptedException {
        pause.pause(FIRST_PAUSE.multipliedBy(1L << Math.min(failures - 1, MOST_DOUBLINGS)));
    }

    /** Repeats a request that may be repeated, for as long as the store is away or busy. */
    <T extends @Nullable Object> T untilAnswered(Supplier<T> request) throws InterruptedException {
        for (int failures = 1; ; failures++) {
            try {
                return request.get();
            } catch (StoreException failure) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                } else if (failure.code().retry() == ErrorCode.Retry.NEVER
                        && failure.code() != ErrorCode.UNKNOWN_OUTCOME) {
                    throw failure;
                }
                notes.accept("the database has not answered, and is asked again: " + failure.getMessage());
            }
            // The lease has to be renewed soon after the store is back.
            backOff(Math.min(failures, MOST_DOUBLINGS / 2));
        }
    }

    void untilDone(Runnable request) throws InterruptedException {
        boolean unused = untilAnswered(() -> {
            request.run();
            return true;
        });
    }
}
