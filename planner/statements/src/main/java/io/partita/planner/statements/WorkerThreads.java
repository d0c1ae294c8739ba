package io.partita.planner.statements;

import io.partita.engine.api.session.CurrentUser;
import io.partita.planner.values.session.Workers;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads that read ahead for the statements of one engine and renew their locks; idle ones go away. */
final class WorkerThreads {
    /** They mostly wait for the store, so there are more of them than processors. */
    private static final int THREADS = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());

    private final ThreadPoolExecutor executor;

    private final ScheduledThreadPoolExecutor timer;

    /** Each task gets a thread, because one renewal may wait for a leader while another is due. */
    private final ThreadPoolExecutor renewals = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            daemons("partita-locks-renewal-"),
            new ThreadPoolExecutor.DiscardPolicy());

    WorkerThreads() {
        executor = new ThreadPoolExecutor(
                THREADS, THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons("partita-reader-"));
        executor.allowCoreThreadTimeOut(true);
        timer = new ScheduledThreadPoolExecutor(1, daemons("partita-locks-"), new ThreadPoolExecutor.DiscardPolicy());
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    private static ThreadFactory daemons(String prefix) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    Workers workers() {
        return new Workers(task -> executor.execute(CurrentUser.bind(CurrentUser.get(), task)), THREADS, new Sleep());
    }

    /** Runs a task after a delay, unless the engine is closed by then. */
    void schedule(Duration delay, Runnable task) {
        Runnable bound = CurrentUser.bind(CurrentUser.get(), task);
        Future<?> unused = timer.schedule(() -> renewals.execute(bound), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    static final class Sleep implements Workers.Pause {
        @Override
        public void pause(Duration duration) throws InterruptedException {
            Thread.sleep(duration.toMillis());
        }

        @Override
        public Duration spread(Duration longest) {
            return Duration.ofMillis(ThreadLocalRandom.current().nextLong(longest.toMillis()) + 1);
        }
    }

    void stop() {
        executor.shutdown();
        timer.shutdownNow();
        renewals.shutdownNow();
    }
}
