package io.partita.shell.trigger;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.pace.GrowingPause;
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
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(100, 25_600);

    /** The lease has to be renewed soon after the store is back. */
    private static final GrowingPause PAUSE_FOR_THE_STORE = GrowingPause.ofMillis(100, 800);

    /** Waits. */
    @FunctionalInterface
    public interface Pause {
        void pause(Duration duration) throws InterruptedException;
    }

    /** Waits after so many failures: from 0.1 to 25.6 seconds. */
    void backOff(int failures) throws InterruptedException {
        pause.pause(PAUSE.after(failures));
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
            pause.pause(PAUSE_FOR_THE_STORE.after(failures));
        }
    }

    void untilDone(Runnable request) throws InterruptedException {
        boolean unused = untilAnswered(() -> {
            request.run();
            return true;
        });
    }
}
