package io.partita.planner.catalog.statistics;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.statistics.RowSampler;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.values.expression.Scalar;
import java.lang.ref.SoftReference;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The statistics that one user's planner has got from the store. Safe to share between threads. */
public final class StatisticsCache {
    /** Every path to a table with fewer rows is cheap. */
    public static final int FEW_ROWS = 128;

    /** The store is asked again this soon while a sample is on its way, and at most this often after a surprise. */
    private static final long SOON_MILLIS = 1_000;

    private final ItemStore store;
    private final InstantSource clock;
    private final long periodMillis;
    private final Map<String, TableSlot> slots = new ConcurrentHashMap<>();

    private static final class TableSlot {
        final LongAdder writes = new LongAdder();
        final AtomicBoolean isAsking = new AtomicBoolean();
        volatile SoftReference<SampledRows> sample = new SoftReference<>(null);

        /** A sample that this process has paid for must not be collected. */
        volatile @Nullable SampledRows own;

        volatile @Nullable OfItems ofItems;

        volatile long askedAt;
        volatile long dueAt;
        volatile boolean isLarge;

        /** Whether the store had no new sample after many writes, so that further ones are no reason to ask. */
        volatile boolean isWaiting;
    }

    private record OfItems(List<Item> items, SampledRows sample) {}

    /** @param periodMillis for how long statistics are believed, unless this process writes much */
    public StatisticsCache(ItemStore store, InstantSource clock, long periodMillis) {
        this.store = store;
        this.clock = clock;
        this.periodMillis = periodMillis;
    }

    private TableSlot slot(String table) {
        TableSlot known = slots.get(table);
        return known != null ? known : slots.computeIfAbsent(table, name -> new TableSlot());
    }

    /** Whether a table may have so many rows that statistics pay. */
    public boolean isLarge(TableDescription table) {
        TableSlot slot = slot(table.name());
        return slot.isLarge || table.size().items() >= FEW_ROWS || slot.writes.sum() >= FEW_ROWS;
    }

    /** The sample of a table, or null. It asks the store if that is due, and does without if that fails. */
    public @Nullable SampledRows of(String table) {
        TableSlot slot = slot(table);
        SampledRows known = slot.sample.get();
        long writes = slot.writes.sum();
        boolean isDue = clock.millis() >= slot.dueAt
                || (!slot.isWaiting
                        && writes >= FEW_ROWS
                        && known != null
                        && known.statistics().isOutdatedBy(writes));
        if (slot.own != null || !isDue || !slot.isAsking.compareAndSet(false, true)) {
            return known;
        }
        try {
            return current(table);
        } finally {
            slot.isAsking.set(false);
        }
    }

    /** As {@link #of}, for an answer that shows the sample. It always asks the store, because the user may have lost her rights. */
    public @Nullable SampledRows current(String table) {
        try {
            return fetch(table, false);
        } catch (StoreException failure) {
            CallLimit.current().check();
            if (failure.code() == ErrorCode.ACCESS_DENIED) {
                slot(table).sample.clear();
            }
            return slot(table).sample.get();
        }
    }

    /** Drops a sample that the user may no longer see, and returns whether there was one. */
    public boolean dropIfForbidden(String table) {
        return slot(table).sample.get() != null && current(table) == null;
    }

    /**
     * Asks the store now, unless this process has taken the sample itself.
     *
     * @throws StoreException as {@link ItemStore#statistics}
     */
    public @Nullable SampledRows fetch(String table, boolean renews) {
        TableSlot slot = slot(table);
        if (slot.own != null && !renews) {
            return slot.own;
        }
        SampledRows known = slot.sample.get();
        long writes = slot.writes.sumThenReset();
        slot.isWaiting = false;
        slot.askedAt = clock.millis();
        slot.dueAt = slot.askedAt + periodMillis;
        TableStatistics latest =
                store.statistics(new StatisticsRequest(table, known == null ? null : known.statistics(), renews));
        if (latest != null
                && (known == null || latest.takenAt() != known.statistics().takenAt())) {
            return keep(slot, latest);
        } else if (latest == null || latest.isOutdatedBy(writes)) {
            slot.isWaiting = true;
            slot.dueAt = slot.askedAt + SOON_MILLIS;
        }
        return known;
    }

    private static SampledRows keep(TableSlot slot, TableStatistics statistics) {
        SampledRows sample = new SampledRows(statistics);
        slot.sample = new SoftReference<>(sample);
        slot.isLarge = statistics.rows() >= FEW_ROWS;
        return sample;
    }

    /** Keeps a sample that this process has taken of a store without statistics. */
    public void keepOwn(String table, TableStatistics statistics) {
        TableSlot slot = slot(table);
        slot.own = keep(slot, statistics);
    }

    /** The statistics that a few items give of a table, or null if the table is small or there are none. */
    public @Nullable SampledRows ofItems(TableDescription table, List<Item> items) {
        if (items.isEmpty() || table.size().items() < FEW_ROWS) {
            return null;
        }
        TableSlot slot = slot(table.name());
        OfItems known = slot.ofItems;
        if (known == null || !known.items.equals(items)) {
            RowSampler sampler = new RowSampler(table.definition());
            items.forEach(sampler::add);
            known = new OfItems(
                    items,
                    new SampledRows(
                            sampler.statistics(table.size().items(), clock.millis()),
                            new Scalar.Attribute(
                                    Path.of(table.definition().key().partition().name()))));
            slot.ofItems = known;
        }
        return known.sample;
    }

    public void wrote(String table, long items) {
        if (items > 0) {
            slot(table).writes.add(items);
        }
    }

    /** Notes that a read had far more items than expected, so that other clients may have changed the table. */
    public void doubt(String table) {
        TableSlot slot = slot(table);
        slot.dueAt = slot.isLarge ? Math.min(slot.dueAt, slot.askedAt + SOON_MILLIS) : 0;
        slot.isLarge = true;
    }

    /** Has the next statement ask the store again. */
    public void expire(String table) {
        TableSlot slot = slots.get(table);
        if (slot != null) {
            slot.dueAt = 0;
        }
    }

    public void expireAll() {
        slots.keySet().forEach(this::expire);
    }

    /** Drops the sample of a table whose rows are gone. */
    public void forget(String table) {
        slots.remove(table);
    }
}
