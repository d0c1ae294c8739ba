package io.partita.planner.model.plan;

import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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

    /** What gives a new index the capacity that the index of its name has in a table; nothing if there is none. */
    public static CapacityPlan ofIndex(TableDefinition table, String index) {
        if (table.index(index).isEmpty()) {
            return NONE;
        }
        TableSettings.Throughput units = table.settings().throughputOf(index);
        CapacitySettings capacity = table.settings().capacity();
        return new CapacityPlan(
                CapacityChange.of(
                        index,
                        units == null ? UnitRates.NONE : units.rates(),
                        capacity.maximum(index),
                        capacity.warm().getOrDefault(index, UnitRates.NONE)),
                capacity.targets().entrySet().stream()
                        .filter(target -> target.getKey().index().equals(index))
                        .collect(Collectors.toMap(Map.Entry::getKey, target -> Optional.of(target.getValue()))));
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
