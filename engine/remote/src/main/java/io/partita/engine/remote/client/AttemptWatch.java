package io.partita.engine.remote.client;

import io.partita.engine.api.background.BackgroundLoop;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the attempts under way, because a thread that waits on a socket notices neither a cancellation nor an
 * interruption. It rests while there are none. Safe for any number of threads.
 */
final class AttemptWatch implements AutoCloseable {
    private static final Duration STEP = Duration.ofNanos(Pauses.STEP_NANOS);

    private final Set<Attempt> underWay = ConcurrentHashMap.newKeySet();
    private final BackgroundLoop loop;
    private final ScheduledExecutorService timer;

    /** @param timer with one thread; it is shut down with this */
    AttemptWatch(ScheduledExecutorService timer) {
        this.timer = timer;
        this.loop = new BackgroundLoop(timer, this::look, failure -> STEP);
    }

    <T> T make(Attempt attempt, Function<NodeClient, T> call) {
        underWay.add(attempt);
        try {
            loop.wakeAfter(STEP);
            return attempt.make(call);
        } finally {
            underWay.remove(attempt);
        }
    }

    private @Nullable Duration look() {
        underWay.forEach(Attempt::look);
        return underWay.isEmpty() ? null : STEP;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
