package io.partita.engine.api.capacity;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The capacity of a table beside its provisioned units. The maps are by the name of a global index, or {@link Dimension#TABLE}.
 *
 * @param maxima the most units of an on-demand table
 * @param warm the warm throughput, where it is above what the billing mode gives
 * @param onDemandSince when the table last went on demand, and the switches of the day before that, oldest first. Empty if its mode has never changed
 * @param activities the latest, oldest first
 */
public record CapacitySettings(
        Map<String, UnitRates> maxima,
        Map<String, UnitRates> warm,
        List<Instant> onDemandSince,
        Map<Dimension, ScalingTarget> targets,
        List<ScalingActivity> activities) {

    public static final CapacitySettings NONE =
            new CapacitySettings(Map.of(), Map.of(), List.of(), Map.of(), List.of());

    public CapacitySettings {
        maxima = Map.copyOf(maxima);
        warm = Map.copyOf(warm);
        onDemandSince = List.copyOf(onDemandSince);
        targets = Map.copyOf(targets);
        activities = List.copyOf(activities);
    }

    public UnitRates maximum(String index) {
        return maxima.getOrDefault(index, UnitRates.NONE);
    }

    public CapacitySettings withMaxima(Map<String, UnitRates> newMaxima) {
        return new CapacitySettings(newMaxima, warm, onDemandSince, targets, activities);
    }

    public CapacitySettings withWarm(Map<String, UnitRates> newWarm) {
        return new CapacitySettings(maxima, newWarm, onDemandSince, targets, activities);
    }

    public CapacitySettings withOnDemandSince(List<Instant> times) {
        return new CapacitySettings(maxima, warm, times, targets, activities);
    }

    public CapacitySettings withScaling(Map<Dimension, ScalingTarget> newTargets, List<ScalingActivity> newActivities) {
        return new CapacitySettings(maxima, warm, onDemandSince, newTargets, newActivities);
    }
}
