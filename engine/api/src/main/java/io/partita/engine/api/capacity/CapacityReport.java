package io.partita.engine.api.capacity;

import java.util.Map;

/**
 * The capacity of a table, and its use in the last minute by all clients.
 *
 * @param settings with the warm throughput and the auto scaling, which the description from an endpoint lacks
 * @param usage of each dimension; empty if the endpoint does not report it
 */
public record CapacityReport(CapacitySettings settings, Map<Dimension, Usage> usage) {
    public CapacityReport {
        usage = Map.copyOf(usage);
    }

    /**
     * The last minute of one dimension.
     *
     * @param peakUnits of its busiest second
     * @param throttled the reads or writes that were refused
     */
    public record Usage(double units, double peakUnits, long throttled) {
        public static final Usage NONE = new Usage(0, 0, 0);
    }
}
