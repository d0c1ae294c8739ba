package io.partita.planner.writes.lock;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/** Runs tasks at a fixed interval, and has no timer while there are none. No task waits for another. Safe to share between threads. */
final class Renewals {
    private final Duration interval;
    private final BiConsumer<Duration, Runnable> timer;
    private final Runnable afterRound;
    private final Set<Runnable> tasks = ConcurrentHashMap.newKeySet();
    private final Set<Runnable> running = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    Renewals(Duration interval, BiConsumer<Duration, Runnable> timer, Runnable afterRound) {
        this.interval = interval;
        this.timer = timer;
        this.afterRound = afterRound;
    }

    void add(Runnable task) {
        tasks.add(task);
        schedule();
    }

    void remove(Runnable task) {
        tasks.remove(task);
    }

    private void schedule() {
        if (!isScheduled.get() && !tasks.isEmpty() && isScheduled.compareAndSet(false, true)) {
            timer.accept(interval, this::runAll);
        }
    }

    private void runAll() {
        try {
            tasks.forEach(this::start);
            start(afterRound);
        } finally {
            isScheduled.set(false);
            schedule();
        }
    }

    private void start(Runnable task) {
        if (running.add(task)) {
            timer.accept(Duration.ZERO, () -> {
                try {
                    task.run();
                } finally {
                    running.remove(task);
                }
            });
        }
    }
}
