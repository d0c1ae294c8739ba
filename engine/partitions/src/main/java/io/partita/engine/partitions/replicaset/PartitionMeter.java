package io.partita.engine.partitions.replicaset;

import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.replicaset.PartitionLoad.Demand;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Measures what is asked for of one partition, and keeps the positions of some of the latest requests. */
final class PartitionMeter {
    /** What requests count, in parts of a write unit. */
    static final int WRITE = 6;

    static final int STRONG_READ = 2;
    static final int EVENTUAL_READ = 1;

    private static final double SMOOTHED_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int SAMPLES = 128;

    /** Of so many requests one is kept in a place, so that those in all places are of the last few thousand. */
    private static final int REQUESTS_A_PLACE = 4_096;

    /** After so many samples, hardly any earlier one is left. */
    private static final int RENEWED = 4 * SAMPLES;

    /** Of samples, in each half. */
    private static final double LEAST_SHARE = 0.25;

    private final HashRange range;
    private final IntUnaryOperator chance;
    private final LongAdder parts = new LongAdder();

    /** Null where there is none yet. */
    private final AtomicReferenceArray<@Nullable KeyPosition> samples = new AtomicReferenceArray<>(SAMPLES);

    private final LongAdder sampled = new LongAdder();

    /** A key that divided earlier requests within a bucket, and how many had been sampled by then. */
    private @Nullable KeyPosition candidate;

    private long candidateSampled;

    private double rate;
    private long lookedAt;

    /** @param chance a number from 0 to one (exclusive) */
    PartitionMeter(Partition partition, IntUnaryOperator chance, long now) {
        this.chance = chance;
        this.range = partition.range();
        this.lookedAt = now;
    }

    boolean measures(Partition partition) {
        return range.equals(partition.range());
    }

    void count(long units) {
        parts.add(units);
    }

    /** @param position asked only of a sampled request; it gives null if the request concerns many keys */
    void count(long units, Supplier<@Nullable KeyPosition> position) {
        parts.add(units);
        int place = chance.applyAsInt(REQUESTS_A_PLACE);
        KeyPosition sample = place < SAMPLES ? position.get() : null;
        if (sample != null) {
            samples.setRelease(place, sample);
            sampled.increment();
        }
    }

    /** However often this is asked, what was long ago counts less and less. */
    synchronized Demand demand(long now) {
        long passed = now - lookedAt;
        if (passed > 0) {
            double latest = parts.sumThenReset() * (double) TimeUnit.SECONDS.toNanos(1) / passed;
            rate = latest + (rate - latest) * Math.exp(-passed / SMOOTHED_NANOS);
            lookedAt = now;
        }
        return new Demand((long) (rate / WRITE), split());
    }

    private @Nullable KeyPosition split() {
        List<KeyPosition> sorted = IntStream.range(0, SAMPLES)
                .mapToObj(samples::getAcquire)
                .filter(Objects::nonNull)
                .sorted()
                .toList();
        if (sorted.size() < SAMPLES / 2) {
            return null;
        }
        KeyPosition byHash = middle(
                sorted.stream().map(sample -> KeyPosition.of(sample.hash())).toList());
        return byHash == null ? withinBucket(sorted) : byHash;
    }

    /** Rising keys would all go to the right half of any split. So a key counts only if it also divides later requests. */
    private @Nullable KeyPosition withinBucket(List<KeyPosition> sorted) {
        KeyPosition earlier = candidate;
        if (earlier != null && sampled.sum() - candidateSampled < RENEWED) {
            return null;
        } else if (earlier != null
                && isFair(
                        sorted.stream()
                                .filter(sample -> sample.compareTo(earlier) < 0)
                                .count(),
                        sorted.size())) {
            return earlier;
        }
        candidate = middle(sorted);
        candidateSampled = sampled.sum();
        return null;
    }

    private static @Nullable KeyPosition middle(List<KeyPosition> sorted) {
        int count = sorted.size();
        KeyPosition median = sorted.get(count / 2);
        int before = sorted.indexOf(median);
        int behind = sorted.lastIndexOf(median) + 1;
        // All requests for one position stay together, on the side where that leaves more for the smaller half.
        int left = Math.min(behind, count - behind) > Math.min(before, count - before) ? behind : before;
        return isFair(left, count) ? sorted.get(left) : null;
    }

    private static boolean isFair(long left, int count) {
        return Math.min(left, count - left) >= LEAST_SHARE * count;
    }
}
