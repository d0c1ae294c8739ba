package io.partita.engine.partitions.backup;

import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.routing.Cut;
import io.partita.engine.partitions.routing.RoutedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

/** What the classes of this package share: the database with its hidden tables, the archive, and threads that end with the database. */
final class BackupContext {
    /** Work on at most this many bytes is done before its caller gets an answer. */
    static final long SMALL_BYTES = 4 << 20;

    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final Duration STEP = Duration.ofMillis(100);
    private static final int STEPS_TO_STOP = 2_000;

    final EngineParts engine;
    final BackupHost host;
    final RoutedStore store;
    final ArchiveOptions options;
    private final Queue<ExecutorService> executors = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    BackupContext(EngineParts engine, ArchiveOptions options) {
        this.engine = engine;
        this.host = engine.host();
        this.store = engine.routers().apply(engine.catalog());
        this.options = options;
    }

    Catalog catalog() {
        return engine.catalog().refreshed();
    }

    /** A table that callers see. */
    Table table(String name) {
        Table table = catalog().visible().table(name);
        if (table == null) {
            throw CatalogRefusals.noTable(name);
        }
        return table;
    }

    long bytes(Table table) {
        // The table may have been renamed or dropped.
        Table current = catalog().table(table.id());
        return current == null ? 0 : store.describeTable(current.name()).size().bytes();
    }

    static SourceTable source(Table table, long items) {
        return new SourceTable(
                table.definition(),
                table.created(),
                table.timeToLive().attribute(),
                table.recovery().days(),
                items);
    }

    long micros() {
        return TimedNames.micros(host.now());
    }

    /** Opens a snapshot of some tables that is not older than the clock. */
    Cut cut(Collection<Table> tables) {
        return store.cut(tables.stream().map(Table::id).toList(), micros(), LEASE);
    }

    /** Creates a hidden table. The caller has checked its definition. */
    void create(TableDefinition definition, Instant created) {
        if (!engine.catalog().hasCommitTimes()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED, "Backups need feature level 3; upgrade all nodes of the cluster");
        }
        place(placement ->
                new CatalogCommand.CreateTable(definition, created, engine.partitionsPerTable(), placement, true));
    }

    /** Makes a change that places new partitions. Another attempt may succeed if a replica set has just begun to retire, or finds the work done. */
    void place(Function<Placement, CatalogCommand> change) {
        try {
            engine.changes().make(change.apply(engine.changes().placement()));
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_IN_USE
                    ? new StoreException(ErrorCode.UNAVAILABLE, String.valueOf(failure.getMessage()), failure)
                    : failure;
        }
    }

    /** A loop on a thread of its own. After a failure it is reported, and goes on after a pause. */
    BackgroundLoop loop(String name, Duration pause, BackgroundLoop.Round round) {
        return new BackgroundLoop(executor(name), round, failure -> {
            report(name, failure);
            return pause;
        });
    }

    /** Runs a task on a thread of its own, unless the database is being closed. */
    void inBackground(String name, Runnable task) {
        ExecutorService executor = executor(name);
        try {
            executor.execute(() -> attempt(name, task));
        } catch (RejectedExecutionException closing) {
            return;
        }
        executor.shutdown();
    }

    private ScheduledExecutorService executor(String name) {
        executors.removeIf(ExecutorService::isTerminated);
        ScheduledExecutorService executor = host.newExecutor(name);
        executors.add(executor);
        if (closed) {
            executor.shutdown();
        }
        return executor;
    }

    /** Runs a task that the archiver repeats if it fails. */
    void attempt(String name, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failure) {
            report(name, failure);
        }
    }

    void report(String name, RuntimeException failure) {
        if (!closed) {
            host.report(name, failure);
        }
    }

    void pause(Duration time) {
        for (Duration left = time; left.compareTo(Duration.ZERO) > 0; left = left.minus(STEP)) {
            checkOpen();
            host.pause(left.compareTo(STEP) < 0 ? left : STEP);
        }
    }

    boolean isClosed() {
        return closed;
    }

    void checkOpen() {
        if (closed) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store is closed");
        }
    }

    /** Stops all threads, and waits up to 20 seconds for them. */
    void close() {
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
