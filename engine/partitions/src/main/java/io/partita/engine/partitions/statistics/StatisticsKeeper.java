package io.partita.engine.partitions.statistics;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.statistics.RowSampler;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.load.job.OwnTable;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Samples a table when a planner asks for statistics that are missing or outdated, so a table that SQL never weighs costs nothing.
 * Samples lie in a hidden table, which all nodes share. Safe for any number of threads.
 */
final class StatisticsKeeper {
    private static final String TABLE = OwnTable.PREFIX + "statistics";
    private static final String ROW = "sample";
    private static final int NO_TABLE = -1;

    /** A caller without a usable sample waits for that of a table up to this size, which takes about a second. */
    private static final long AWAITED_ROWS = 300_000;

    private static final long AWAITED_BYTES = 64 << 20;

    /** After this time, a node looks for the sample of another. */
    private static final long SHARED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** While writes outdate one sample after another, the pause between them doubles from the first of these to the second. */
    private static final long LEAST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long MOST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A sample of a large table lasts a second for so many of its rows, which bounds the share of the time that sampling takes. */
    private static final long ROWS_A_SECOND = 2_000;

    private static final long LARGE_ROWS = 50_000;

    private static final int CLOSING_SECONDS = 5;

    private final EngineParts engine;
    private final ItemStore unmetered;
    private final OwnTable stored;
    private final Map<Integer, TableState> states = new ConcurrentHashMap<>();
    private @Nullable ExecutorService background;
    private volatile boolean isClosed;

    private static final class TableState {
        final LongAdder writes = new LongAdder();
        final AtomicBoolean isSampling = new AtomicBoolean();
        volatile SoftReference<TableStatistics> sample = new SoftReference<>(null);
        volatile long loadedAt;
        volatile boolean isRenewalAsked;
        private long renewedAt;
        private long pause;

        synchronized boolean takesTurn(long now) {
            long passed = now - renewedAt;
            if (pause > 0 && passed < pause) {
                return false;
            }
            pause = pause == 0 || passed > 2 * MOST_PAUSE_NANOS
                    ? LEAST_PAUSE_NANOS
                    : Math.min(MOST_PAUSE_NANOS, 2 * pause);
            renewedAt = now;
            return true;
        }
    }

    StatisticsKeeper(EngineParts engine) {
        this.engine = engine;
        this.unmetered = engine.routers().apply(engine.catalog());
        this.stored = new OwnTable(engine, TABLE);
    }

    int idOf(String name) {
        Table table = engine.catalog().catalog().table(name);
        return table == null ? NO_TABLE : table.id();
    }

    private TableState state(int id) {
        TableState known = states.get(id);
        return known != null ? known : states.computeIfAbsent(id, absent -> new TableState());
    }

    void count(WriteRequest write) {
        state(idOf(ForkName.tableOf(write.table()))).writes.increment();
    }

    @Nullable
    TableStatistics of(TableDescription table, boolean renews) {
        int id = idOf(table.name());
        if (id == NO_TABLE) {
            return null;
        }
        TableState state = state(id);
        TableStatistics known = latest(id, state);
        if (renews) {
            state.isRenewalAsked = true;
        }
        long rows = table.size().items();
        long changes = known == null ? 0 : Math.max(state.writes.sum(), Math.abs(rows - known.rows()));
        boolean isUsable =
                known != null && !state.isRenewalAsked && Math.abs(rows - known.rows()) <= Math.min(rows, known.rows());
        boolean isDue = !isUsable
                || (known.isOutdatedBy(changes)
                        && !isRecent(known)
                        && state.takesTurn(engine.host().nanoTime()));
        if (!isDue || !state.isSampling.compareAndSet(false, true)) {
            return known;
        } else if (rows <= (isUsable ? RowSampler.MOST_ROWS : AWAITED_ROWS)
                && table.size().bytes() <= AWAITED_BYTES) {
            return sample(table.definition(), id, known);
        }
        inBackground(() -> sample(table.definition(), id, known));
        return known;
    }

    private boolean isRecent(TableStatistics sample) {
        return sample.rows() > LARGE_ROWS
                && engine.host().now().toEpochMilli() - sample.takenAt()
                        < TimeUnit.SECONDS.toMillis(sample.rows() / ROWS_A_SECOND);
    }

    private @Nullable TableStatistics latest(int id, TableState state) {
        TableStatistics known = state.sample.get();
        long now = engine.host().nanoTime();
        if (!hasStored() || (known != null && (engine.host().isAlone() || now - state.loadedAt < SHARED_NANOS))) {
            return known;
        }
        state.loadedAt = now;
        Item row = stored.get(String.valueOf(id), ROW);
        TableStatistics loaded = row == null ? null : TableStatistics.decode(OwnTable.data(row));
        if (loaded == null || (known != null && known.takenAt() >= loaded.takenAt())) {
            return known;
        } else if (known != null) {
            state.writes.reset();
        }
        state.sample = new SoftReference<>(loaded);
        return loaded;
    }

    private boolean hasStored() {
        return idOf(TABLE) != NO_TABLE;
    }

    /** Returns null if the table has lost its name meanwhile, or the store closes. */
    private @Nullable TableStatistics sample(TableDefinition table, int id, @Nullable TableStatistics former) {
        TableState state = state(id);
        try {
            long writes = state.writes.sum();
            RowSampler sampler = new RowSampler(table);
            Item start = null;
            do {
                CallLimit.current().check();
                Page page = unmetered.scan(new ScanRequest(
                        table.name(),
                        null,
                        0,
                        1,
                        ReadOptions.DEFAULT.withConsistent(true).startingAfter(start)));
                if (isClosed || idOf(table.name()) != id) {
                    return null;
                }
                page.items().forEach(sampler::add);
                start = page.lastKey();
            } while (start != null);
            TableStatistics taken = sampler.statistics(
                    sampler.seen(),
                    Math.max(engine.host().now().toEpochMilli(), former == null ? 1 : former.takenAt() + 1));
            state.sample = new SoftReference<>(taken);
            state.writes.add(-writes);
            state.isRenewalAsked = false;
            // A small table is sampled again as quickly as its sample would be loaded.
            if (Math.max(taken.rows(), former == null ? 0 : former.rows()) > RowSampler.MOST_ROWS) {
                inBackground(() -> stored.put(String.valueOf(id), ROW, taken.encode(), Map.of(), null));
            }
            return taken;
        } finally {
            state.isSampling.set(false);
        }
    }

    /** Deletes the sample of a table whose rows are gone. */
    void forget(int id) {
        TableState state = states.remove(id);
        TableStatistics known = state == null ? null : state.sample.get();
        if (hasStored() || (known != null && known.rows() > RowSampler.MOST_ROWS)) {
            inBackground(() -> stored.delete(String.valueOf(id), ROW, null));
        }
    }

    private synchronized void inBackground(Runnable work) {
        if (isClosed) {
            return;
        } else if (background == null) {
            background = engine.host().newExecutor("statistics");
        }
        background.execute(() -> {
            try {
                work.run();
            } catch (StoreException failure) {
                // The table is gone, or the store is read-only or unavailable. The next caller finds the sample
                // missing.
            } catch (RuntimeException defect) {
                engine.host().report("taking statistics", defect);
            }
        });
    }

    /** Ends a scan, but lets a finished sample be stored. */
    void close() {
        ExecutorService begun;
        synchronized (this) {
            isClosed = true;
            begun = background;
        }
        if (begun == null) {
            return;
        }
        begun.shutdown();
        try {
            if (!begun.awaitTermination(CLOSING_SECONDS, TimeUnit.SECONDS)) {
                begun.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
