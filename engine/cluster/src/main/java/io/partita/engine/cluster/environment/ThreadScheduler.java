package io.partita.engine.cluster.environment;

import io.partita.engine.api.Pending;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.replicaset.Waiting;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Daemon threads in real time. Failures go to the log. */
public final class ThreadScheduler implements NodeScheduler {
    private static final System.Logger LOG = System.getLogger(ThreadScheduler.class.getName());

    private static final Duration END = Duration.ofSeconds(20);

    private final ConcurrentHashMap<String, String> complaints = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(0, daemons("node"));

    static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, "partita-" + name);
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public ScheduledExecutorService newExecutor(String name) {
        return Executors.newSingleThreadScheduledExecutor(daemons(name));
    }

    @Override
    public Lock newLock() {
        return new ReentrantLock(true);
    }

    @Override
    public void pause(Duration time) {
        if (threads.isShutdown()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node is stopping");
        }
        Waiting.THREAD.pause(time);
    }

    /** Every answer has a deadline, or fails when the network is closed. */
    @Override
    public <T extends @Nullable Object> T await(Pending<T> answer) {
        return Waiting.THREAD.await(answer);
    }

    @Override
    public synchronized void repeat(String name, Duration pause, Runnable duty) {
        threads.setCorePoolSize(threads.getCorePoolSize() + 1);
        BackgroundLoop.Round round = () -> {
            duty.run();
            complaints.remove(name);
            return pause;
        };
        BackgroundLoop loop = new BackgroundLoop(threads, round, failure -> {
            report(name, failure);
            return pause;
        });
        loop.wakeAfter(Duration.ZERO);
    }

    @Override
    public void report(String name, RuntimeException failure) {
        if (failure instanceof StoreException expected) {
            complain(name, expected);
        } else {
            LOG.log(System.Logger.Level.WARNING, name + " failed unexpectedly; please report this", failure);
        }
    }

    /** Logs a failure once while it repeats. */
    private void complain(String name, StoreException failure) {
        String text = name + " failed and is tried again; cause: " + failure.code() + ": " + failure.getMessage();
        if (!text.equals(complaints.put(name, text)) && !threads.isShutdown()) {
            LOG.log(System.Logger.Level.INFO, text);
        }
    }

    /** Begins nothing more, and waits for what is under way, without interrupting it: it may be writing a file. */
    @Override
    public void stop() {
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        threads.shutdown();
        try {
            if (!threads.awaitTermination(END.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(System.Logger.Level.WARNING, "a thread still runs after " + END);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
