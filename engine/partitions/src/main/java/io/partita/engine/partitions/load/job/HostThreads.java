package io.partita.engine.partitions.load.job;

import io.partita.engine.api.background.BackgroundLoop;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;

/** Background threads that end with their database. Safe for any number of threads. */
public final class HostThreads implements AutoCloseable {
    private static final int STEPS_TO_STOP = 2_000;

    private final BackupHost host;
    private final Queue<ExecutorService> executors = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    public HostThreads(BackupHost host) {
        this.host = host;
    }

    /** A loop on a thread of its own. After a failure it is reported, and goes on after a pause. */
    public BackgroundLoop loop(String name, Duration pause, BackgroundLoop.Round round) {
        return new BackgroundLoop(executor(name), round, failure -> {
            report(name, failure);
            return pause;
        });
    }

    ScheduledExecutorService executor(String name) {
        executors.removeIf(ExecutorService::isTerminated);
        ScheduledExecutorService executor = host.newExecutor(name);
        executors.add(executor);
        if (closed) {
            executor.shutdown();
        }
        return executor;
    }

    public void report(String name, RuntimeException failure) {
        if (!closed) {
            host.report(name, failure);
        }
    }

    public boolean isClosed() {
        return closed;
    }

    /** Stops all threads, and waits up to 20 seconds for them. */
    @Override
    public void close() {
        closed = true;
        executors.forEach(ExecutorService::shutdownNow);
        for (int i = 0;
                i < STEPS_TO_STOP
                        && !Thread.currentThread().isInterrupted()
                        && !executors.stream().allMatch(ExecutorService::isTerminated);
                i++) {
            host.pause(Duration.ofMillis(10));
        }
    }
}
