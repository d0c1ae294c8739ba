package io.partita.engine.partitions.backup;

import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.routing.Cut;
import io.partita.engine.partitions.routing.RoutedStore;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/** What the classes of this package share: the database with its hidden tables, the archive, and threads that end with the database. */
final class BackupContext {
    /** Work on at most this many bytes is done before its caller gets an answer. */
    static final long SMALL_BYTES = 4 << 20;

    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final Duration STEP = Duration.ofMillis(100);

    final EngineParts engine;
    final BackupHost host;
    final RoutedStore store;
    final ArchiveOptions options;
    final HostThreads threads;

    BackupContext(EngineParts engine, ArchiveOptions options) {
        this.engine = engine;
        this.host = engine.host();
        this.store = engine.routers().apply(engine.catalog());
        this.options = options;
        this.threads = new HostThreads(host);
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
        // The table may have been moved or dropped.
        Table current = catalog().table(table.id());
        return current == null ? 0 : store.describeTable(current).size().bytes();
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

    /** The same as the state of one moment, for which writes pause. */
    Cut cutAtOneMoment(Collection<Table> tables) {
        return store.cutAtOneMoment(tables.stream().map(Table::id).toList(), micros(), LEASE);
    }

    /** Runs a task on a thread of its own, unless the database is being closed. */
    void inBackground(String name, Runnable task) {
        ExecutorService executor = threads.executor(name);
        try {
            executor.execute(() -> attempt(name, task));
        } catch (RejectedExecutionException closing) {
            return;
        }
        executor.shutdown();
    }

    /** Runs a task that the archiver repeats if it fails. */
    void attempt(String name, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failure) {
            threads.report(name, failure);
        }
    }

    void pause(Duration time) {
        for (Duration left = time; left.compareTo(Duration.ZERO) > 0; left = left.minus(STEP)) {
            checkOpen();
            host.pause(left.compareTo(STEP) < 0 ? left : STEP);
        }
    }

    void checkOpen() {
        if (threads.isClosed()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store is closed");
        }
    }
}
