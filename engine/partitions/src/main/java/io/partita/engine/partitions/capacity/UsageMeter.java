package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the use of one dimension, and finds its hot keys. Safe for any number of threads. */
final class UsageMeter {
    /** After so many samples in one round, only half as many requests are sampled. */
    private static final int SAMPLES_A_STRIDE = 128;

    private static final int REPORTED_KEYS = 16;

    private final Keyspace keyspace;
    private final IntUnaryOperator chance;
    private final DoubleAdder units = new DoubleAdder();
    private final DoubleAdder withoutKey = new DoubleAdder();
    private final LongAdder refusals = new LongAdder();
    private final UsageHistory history;
    private volatile int stride = 1;
    private int samples;
    private Map<KeyPosition, Double> sampled = new HashMap<>();
    private KeySketch fresh = new KeySketch();
    private KeySketch thisMinute = new KeySketch();
    private KeySketch lastMinute = new KeySketch();
    private long minute;

    /**
     * What the clients of this process have used in one round.
     *
     * @param sampled units by the position of their partition key
     * @param withoutKey the units of requests that may concern any partition
     */
    record Round(
            double units,
            long refusals,
            List<KeySketch.Use> keys,
            Map<KeyPosition, Double> sampled,
            double withoutKey) {

        /** The units by the start of their partition. The samples tell only how the units of keys are divided. */
        Map<KeyPosition, Double> byPartition(PartitionMap partitions) {
            Map<KeyPosition, Double> divided = new HashMap<>();
            double scale = (units - withoutKey)
                    / sampled.values().stream().mapToDouble(Double::doubleValue).sum();
            sampled.forEach(
                    (at, amount) -> divided.merge(partitions.owner(at).range().start(), amount * scale, Double::sum));
            if (withoutKey > 0) {
                partitions
                        .partitions()
                        .forEach(partition -> divided.merge(
                                partition.range().start(),
                                withoutKey / partitions.partitions().size(),
                                Double::sum));
            }
            return divided;
        }
    }

    /** @param second since the process started */
    UsageMeter(Keyspace keyspace, IntUnaryOperator chance, long second) {
        this.keyspace = keyspace;
        this.chance = chance;
        this.history = new UsageHistory(second);
        this.minute = second / 60;
    }

    /** @param key null if the request has none, or many */
    void used(@Nullable AttributeValue key, double amount) {
        units.add(amount);
        if (key == null) {
            withoutKey.add(amount);
        }
        sample(key, amount, 0);
    }

    void refused(@Nullable AttributeValue key) {
        refusals.increment();
        sample(key, 0, 1);
    }

    private void sample(@Nullable AttributeValue key, double amount, int refused) {
        int weight = stride;
        if (key != null
                && (weight == 1 || chance.applyAsInt(weight) == 0)
                && ItemSize.of(key) <= KeyValidation.MAX_PARTITION_KEY_BYTES * TableValidation.MAX_KEY_PARTS) {
            synchronized (this) {
                fresh.add(key, amount * weight, (long) refused * weight);
                if (amount > 0) {
                    sampled.merge(keyspace.positionOf(key), amount * weight, Double::sum);
                }
                if (++samples % SAMPLES_A_STRIDE == 0 && stride < Integer.MAX_VALUE / 2) {
                    stride = 2 * stride;
                }
            }
        }
    }

    /** Ends a round, which counts for the second in which the round before it has ended. */
    synchronized Round endRound(long second) {
        double spread = withoutKey.sum();
        withoutKey.add(-spread);
        Map<KeyPosition, Double> byPosition = sampled;
        sampled = new HashMap<>();
        double used = units.sum();
        long refused = refusals.sum();
        units.add(-used);
        refusals.add(-refused);
        List<KeySketch.Use> keys = samples == 0 ? List.of() : fresh.uses();
        add(used, refused, keys);
        if (samples > 0) {
            fresh = new KeySketch();
            samples = 0;
            stride = 1;
        }
        history.advance(second);
        if (second / 60 > minute) {
            lastMinute = second / 60 == minute + 1 ? thisMinute : new KeySketch();
            thisMinute = new KeySketch();
            minute = second / 60;
        }
        return new Round(used, refused, keys.subList(0, Math.min(REPORTED_KEYS, keys.size())), byPosition, spread);
    }

    /** Adds the use of any node. */
    synchronized void add(double used, long refused, List<KeySketch.Use> keys) {
        history.add(used, refused);
        thisMinute.addAll(keys);
    }

    /** With the round that has not ended yet. */
    synchronized CapacityReport.Usage lastMinute() {
        CapacityReport.Usage ended = history.lastMinute();
        double open = units.sum();
        return new CapacityReport.Usage(
                ended.units() + open, Math.max(ended.peakUnits(), open), ended.throttled() + refusals.sum());
    }

    synchronized List<KeySketch.Use> hotKeys() {
        Map<AttributeValue, KeySketch.Use> all = new LinkedHashMap<>();
        Stream.of(lastMinute, thisMinute, fresh)
                .flatMap(sketch -> sketch.uses().stream())
                .forEach(use -> all.merge(
                        use.key(),
                        use,
                        (one, other) -> new KeySketch.Use(
                                one.key(), one.units() + other.units(), one.refusals() + other.refusals())));
        return all.values().stream().sorted(KeySketch.Use.HOTTEST_FIRST).toList();
    }

    /** As {@link UsageHistory#rate}. */
    synchronized double rate(int minutesAgo) {
        return history.rate(minutesAgo);
    }

    synchronized boolean isForgotten() {
        return history.isForgotten() && units.sum() == 0;
    }
}
