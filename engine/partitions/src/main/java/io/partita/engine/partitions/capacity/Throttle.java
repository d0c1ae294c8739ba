package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Admits the requests of one dimension by its token buckets, and notices which partitions stay hot. Safe for any number of threads. */
final class Throttle {
    private static final int BURST_SECONDS = 300;

    /** A partition is hot while it uses this share of its limit. */
    private static final double HOT = 0.8;

    private static final long HOT_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** For so many windows in a row. */
    private static final int HOT_WINDOWS = 3;

    private final Dimension dimension;
    private final LongSupplier nanoTime;
    private Table table;
    private PartitionMap partitions;
    private TokenBuckets buckets;

    /** By position of the partition: what clients of this process have used since the last report. */
    private double[] unreported;

    /** The same for all clients, since the window began. */
    private double[] inWindow;

    private int[] hotWindows;
    private long windowBegin;

    /** @param idleNanos for how long the dimension has been saving units */
    Throttle(Table table, Dimension dimension, LongSupplier nanoTime, long idleNanos) {
        this.dimension = dimension;
        this.nanoTime = nanoTime;
        this.table = table;
        this.partitions = table.partitionsOf(dimension.index());
        this.windowBegin = nanoTime.getAsLong();
        this.buckets = new TokenBuckets(rates(), windowBegin - idleNanos);
        countAfresh();
    }

    private void countAfresh() {
        int count = partitions.partitions().size();
        unreported = new double[count];
        inWindow = new double[count];
        hotWindows = new int[count];
    }

    private TokenBuckets.Rates rates() {
        TableSettings.Throughput provisioned = table.definition().settings().throughputOf(dimension.index());
        return new TokenBuckets.Rates(
                (double)
                        (provisioned == null
                                ? onDemandUnits()
                                : provisioned.rates().get(dimension.direction())),
                (double) ServiceQuotas.PARTITION.get(dimension.direction()),
                provisioned == null ? 1 : BURST_SECONDS - 1,
                partitions.partitions().size());
    }

    private long onDemandUnits() {
        long warm = Math.min(
                ServiceQuotas.TABLE_UNITS,
                table.definition().settings().warmOf(dimension.index()).get(dimension.direction()));
        return maximum() == 0 ? warm : Math.min(warm, maximum());
    }

    private long maximum() {
        return table.definition()
                .settings()
                .capacity()
                .maximum(dimension.index())
                .get(dimension.direction());
    }

    /** Takes the units and the partitions of a later version of the table. */
    synchronized void follow(Table later) {
        table = later;
        PartitionMap before = partitions;
        partitions = later.partitionsOf(dimension.index());
        buckets = buckets.with(rates(), nanoTime.getAsLong());
        if (before.partitions().size() != partitions.partitions().size()) {
            countAfresh();
        }
    }

    private int position(@Nullable KeyPosition at) {
        return at == null ? TokenBuckets.ANY : partitions.position(at);
    }

    /**
     * Why a request is refused now, or null if it is not.
     *
     * @param at the position of its partition key, or null if it may concern any partition
     */
    synchronized @Nullable Throttling refusal(@Nullable KeyPosition at) {
        buckets.refill(nanoTime.getAsLong());
        int position = position(at);
        boolean hasUnits = buckets.balance(position) > 0;
        if (hasUnits && !buckets.isAtLimit(position)) {
            return null;
        }
        boolean isProvisioned = table.definition().settings().throughput() != null;
        return new Throttling(
                hasUnits ? Throttling.Cause.KEY_RANGE : isProvisioned ? Throttling.Cause.PROVISIONED : onDemandCause(),
                dimension.direction() == Direction.WRITE,
                ForkName.tableOf(table.name()),
                dimension.index().equals(Dimension.TABLE) ? null : dimension.index(),
                isProvisioned);
    }

    private Throttling.Cause onDemandCause() {
        long units = onDemandUnits();
        return units == maximum()
                ? Throttling.Cause.MAXIMUM
                : units == ServiceQuotas.TABLE_UNITS ? Throttling.Cause.ACCOUNT : Throttling.Cause.KEY_RANGE;
    }

    /** The units that are at hand, or will be within some seconds. */
    synchronized double unitsWithin(double seconds) {
        buckets.refill(nanoTime.getAsLong());
        return buckets.balance(TokenBuckets.ANY) + seconds * buckets.units();
    }

    /** Charges a client of this process. Negative units are a refund. */
    synchronized void charge(@Nullable KeyPosition at, double units) {
        add(unreported, position(at), units);
        debit(at, units);
    }

    /** Charges a client of any node. */
    synchronized void debit(@Nullable KeyPosition at, double units) {
        add(inWindow, position(at), units);
        buckets.charge(position(at), units);
    }

    /** Before a report is charged, so that an idle node does not take it from a pool that was full long ago. */
    synchronized void refill() {
        buckets.refill(nanoTime.getAsLong());
    }

    private static void add(double[] sums, int position, double units) {
        if (position != TokenBuckets.ANY) {
            sums[position] += units;
            return;
        }
        for (int i = 0; i < sums.length; i++) {
            sums[i] += units / sums.length;
        }
    }

    /** Ends a round, and returns what the clients of this process have used in it, by the start of the partition. */
    synchronized Map<KeyPosition, Double> endRound() {
        Map<KeyPosition, Double> used = new LinkedHashMap<>();
        for (int i = 0; i < unreported.length; i++) {
            if (unreported[i] != 0) {
                used.put(partitions.partitions().get(i).range().start(), unreported[i]);
                unreported[i] = 0;
            }
        }
        long passed = nanoTime.getAsLong() - windowBegin;
        if (passed >= HOT_WINDOW_NANOS) {
            double hot = HOT * ServiceQuotas.PARTITION.get(dimension.direction()) * passed / 1e9;
            for (int i = 0; i < inWindow.length; i++) {
                hotWindows[i] = inWindow[i] >= hot ? hotWindows[i] + 1 : 0;
                inWindow[i] = 0;
            }
            windowBegin += passed;
        }
        return used;
    }

    /** The partitions that have been hot for half a minute. */
    synchronized List<Partition> hotPartitions() {
        return IntStream.range(0, hotWindows.length)
                .filter(i -> hotWindows[i] >= HOT_WINDOWS)
                .mapToObj(partitions.partitions()::get)
                .toList();
    }
}
