package io.partita.planner.model.plan;

import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.request.TableUpdate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the options of a statement ask of the capacity of a table and its indexes.
 *
 * @param targets empty where auto scaling ends
 */
public record CapacityPlan(CapacityChange change, Map<Dimension, Optional<ScalingTarget>> targets) {
    public static final CapacityPlan NONE = new CapacityPlan(CapacityChange.NONE, Map.of());

    public CapacityPlan {
        targets = Map.copyOf(targets);
    }

    /** This and a later one as one. */
    public CapacityPlan and(CapacityPlan later) {
        Map<Dimension, Optional<ScalingTarget>> all = new HashMap<>(targets);
        all.putAll(later.targets);
        return new CapacityPlan(change.and(later.change), all);
    }

    public List<TableUpdate> updates(String table) {
        return Stream.concat(
                        change.equals(CapacityChange.NONE)
                                ? Stream.empty()
                                : Stream.of(new TableUpdate.ChangeCapacity(table, change)),
                        scalings(table).stream())
                .toList();
    }

    /** The updates of auto scaling alone. */
    public List<TableUpdate> scalings(String table) {
        return targets.entrySet().stream()
                .<TableUpdate>map(each -> new TableUpdate.Scale(
                        table, each.getKey(), each.getValue().orElse(null)))
                .toList();
    }
}
