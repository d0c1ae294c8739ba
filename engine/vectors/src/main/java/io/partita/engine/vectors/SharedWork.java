package io.partita.engine.vectors;

import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Lets idle threads help with a loop. The caller never waits for a thread that has not begun. */
record SharedWork(Executor threads, int helpers) {

    /** Fewer steps are not worth waking a thread. */
    private static final int LEAST_STEPS = 8;

    void forEach(int from, int to, IntConsumer step) {
        AtomicInteger next = new AtomicInteger(from);
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Phaser working = new Phaser(1);
        Runnable loop = () -> {
            try {
                for (int at = next.getAndIncrement(); at < to; at = next.getAndIncrement()) {
                    step.accept(at);
                }
            } catch (RuntimeException | OutOfMemoryError thrown) {
                failure.set(thrown);
            } finally {
                working.arriveAndDeregister();
            }
        };
        for (int i = 0; i < helpers && to - from >= LEAST_STEPS; i++) {
            threads.execute(() -> {
                if (working.register() == 0) {
                    loop.run();
                }
            });
        }
        loop.run();
        working.awaitAdvance(0);
        if (failure.get() != null) {
            throw new IllegalStateException(failure.get());
        }
    }
}
