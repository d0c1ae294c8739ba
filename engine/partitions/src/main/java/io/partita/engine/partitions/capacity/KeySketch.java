package io.partita.engine.partitions.capacity;

import io.partita.engine.api.item.AttributeValue;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The most used keys, in a fixed number of counters. A new key takes over the lightest counter, as in the Space-Saving algorithm of Metwally, Agrawal
 * and El Abbadi. So every key with more than 1/64 of the weight has one. Not safe for threads.
 */
final class KeySketch {
    private static final int COUNTERS = 64;

    private final Map<AttributeValue, Counter> counters = new LinkedHashMap<>();

    /** What a key has had for certain since it got its counter. */
    record Use(AttributeValue key, double units, long refusals) {
        static final Comparator<Use> HOTTEST_FIRST = Comparator.comparingDouble(use -> -use.units() - use.refusals());
    }

    private static final class Counter {
        private double weight;
        private double units;
        private long refusals;
    }

    void add(AttributeValue key, double units, long refusals) {
        Counter counter = counters.get(key);
        if (counter == null) {
            counter = new Counter();
            counter.weight = counters.size() < COUNTERS ? 0 : evict();
            counters.put(key, counter);
        }
        counter.weight += units + refusals;
        counter.units += units;
        counter.refusals += refusals;
    }

    private double evict() {
        Map.Entry<AttributeValue, Counter> lightest = null;
        for (Map.Entry<AttributeValue, Counter> entry : counters.entrySet()) {
            if (lightest == null || entry.getValue().weight < lightest.getValue().weight) {
                lightest = entry;
            }
        }
        return counters.remove(Objects.requireNonNull(lightest).getKey()).weight;
    }

    void addAll(List<Use> uses) {
        uses.forEach(use -> add(use.key(), use.units(), use.refusals()));
    }

    /** The hottest first. */
    List<Use> uses() {
        return counters.entrySet().stream()
                .map(entry -> new Use(entry.getKey(), entry.getValue().units, entry.getValue().refusals))
                .sorted(Use.HOTTEST_FIRST)
                .toList();
    }
}
