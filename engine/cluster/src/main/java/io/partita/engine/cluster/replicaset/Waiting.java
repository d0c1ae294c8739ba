package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** How a caller blocks: in real time, or in the virtual time of a simulation. */
public interface Waiting {
    /** A thread that stands still. Interruptions are left for later: what is waited for has a deadline. */
    Waiting THREAD = new Waiting() {
        @Override
        public void pause(Duration time) {
            LockSupport.parkNanos(time.toNanos());
        }

        @Override
        public <T extends @Nullable Object> T await(Pending<T> answer) {
            return answer.get();
        }
    };

    /** Waits for about as long. */
    void pause(Duration time);

    /** Waits for an answer that allows {@link Pending#get} at once, and returns it or throws its failure. */
    <T extends @Nullable Object> T await(Pending<T> answer);

    /** Waits until a future has ended in any way, or the time is up. A simulation overrides this. */
    default void awaitAtMost(CompletableFuture<?> end, Duration time) {
        try {
            end.get(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failedOrLate) {
            // The caller looks at the future.
        }
    }
}
