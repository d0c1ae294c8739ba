package io.partita.engine.partitions.capacity;

import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The units that all nodes have used of one dimension in the last seconds, by partition. Safe for any number of threads. */
final class PartitionHeat {
    private static final int SECONDS = 10;

    /** The newest is last. Each has the units of a second, by a position within their partition. */
    private final Deque<Map<KeyPosition, Double>> seconds = new ArrayDeque<>(List.of(new HashMap<>()));

    private long second;

    /** @param second since the process started */
    PartitionHeat(long second) {
        this.second = second;
    }

    synchronized void add(Map<KeyPosition, Double> units) {
        units.forEach((at, amount) -> seconds.getLast().merge(at, amount, Double::sum));
    }

    synchronized void advance(long now) {
        for (second = Math.max(second, now - SECONDS); second < now; second++) {
            seconds.addLast(new HashMap<>());
            if (seconds.size() > SECONDS) {
                seconds.removeFirst();
            }
        }
    }

    /** The units a second, by position of the partition. */
    synchronized double[] rates(PartitionMap partitions) {
        double[] rates = new double[partitions.partitions().size()];
        seconds.forEach(units -> units.forEach((at, amount) -> rates[partitions.position(at)] += amount / SECONDS));
        return rates;
    }
}
