package io.partita.engine.partitions.load.job;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.routing.RoutedStore;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/** What jobs share: the database with its hidden tables, and threads that end with the database. */
public class JobContext {
    /** Work on at most this many bytes is done before its caller gets an answer. */
    public static final long SMALL_BYTES = 4 << 20;

    private static final Duration STEP = Duration.ofMillis(100);

    private final EngineParts engine;
    private final BackupHost host;
    private final RoutedStore store;
    private final HostThreads threads;

    public JobContext(EngineParts engine) {
        this.engine = engine;
        this.host = engine.host();
        this.store = engine.routers().apply(engine.catalog());
        this.threads = new HostThreads(host);
    }

    public EngineParts engine() {
        return engine;
    }

    public BackupHost host() {
        return host;
    }

    public RoutedStore store() {
        return store;
    }

    public HostThreads threads() {
        return threads;
    }

    public Catalog catalog() {
        return engine.catalog().refreshed();
    }

    /** Runs a task on a thread of its own, unless the database is being closed. */
    public void inBackground(String name, Runnable task) {
        ExecutorService executor = threads.executor(name);
        try {
            executor.execute(() -> attempt(name, task));
        } catch (RejectedExecutionException closing) {
            return;
        }
        executor.shutdown();
    }

    /** Runs a task that the archiver repeats if it fails. */
    public void attempt(String name, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failure) {
            threads.report(name, failure);
        }
    }

    public void pause(Duration time) {
        for (Duration left = time; left.compareTo(Duration.ZERO) > 0; left = left.minus(STEP)) {
            checkOpen();
            host.pause(left.compareTo(STEP) < 0 ? left : STEP);
        }
    }

    public void checkOpen() {
        if (threads.isClosed()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store is closed");
        }
    }
}
