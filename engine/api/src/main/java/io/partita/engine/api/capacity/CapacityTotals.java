package io.partita.engine.api.capacity;

import io.partita.engine.api.error.Throttling;
import java.util.Map;

/**
 * What one process has counted since it started, for its metrics.
 *
 * @param units used by its own clients
 * @param throttled the reads and writes that it has refused
 * @param increases that its auto scaling has made
 * @param splits that it has made for capacity
 */
public record CapacityTotals(
        Map<Direction, Double> units,
        Map<Direction, Map<Throttling.Cause, Long>> throttled,
        long increases,
        long decreases,
        long splits) {}
