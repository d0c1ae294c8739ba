package io.partita.engine.partitions.capacity;

import io.partita.engine.api.item.AttributeValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The most used keys, in a fixed number of counters. A new key takes over the lightest counter, as in the Space-Saving algorithm of Metwally, Agrawal
 * and El Abbadi. So every key with more than 1/64 of the weight has one. Not safe for threads.
 */
final class KeySketch {
    private static final int COUNTERS = 64;

    private final Map<AttributeValue, Counter> counters = new HashMap<>();

    /** The same counters, the oldest first. */
    private final List<Counter> byAge = new ArrayList<>();

    /** The weight of the counter that was taken over last. None is lighter, so a search ends at the first one of this weight. */
    private double floor;

    /** What a key has had for certain since it got its counter. */
    record Use(AttributeValue key, double units, long refusals) {
        static final Comparator<Use> HOTTEST_FIRST = Comparator.comparingDouble(use -> -use.units() - use.refusals());
    }

    private static final class Counter {
        private final AttributeValue key;
        private double weight;
        private double units;
        private long refusals;

        Counter(AttributeValue key) {
            this.key = key;
        }
    }

    void add(AttributeValue key, double units, long refusals) {
        Counter counter = counters.get(key);
        if (counter == null) {
            counter = new Counter(key);
            counter.weight = counters.size() < COUNTERS ? 0 : evict();
            counters.put(key, counter);
            byAge.add(counter);
        }
        counter.weight += units + refusals;
        counter.units += units;
        counter.refusals += refusals;
    }

    private double evict() {
        int lightest = 0;
        for (int i = 1; i < byAge.size() && byAge.get(lightest).weight > floor; i++) {
            if (byAge.get(i).weight < byAge.get(lightest).weight) {
                lightest = i;
            }
        }
        floor = counters.remove(byAge.remove(lightest).key).weight;
        return floor;
    }

    void addAll(List<Use> uses) {
        uses.forEach(use -> add(use.key(), use.units(), use.refusals()));
    }

    /** The hottest first. */
    List<Use> uses() {
        return byAge.stream()
                .map(counter -> new Use(counter.key, counter.units, counter.refusals))
                .sorted(Use.HOTTEST_FIRST)
                .toList();
    }
}
