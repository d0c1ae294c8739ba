package io.partita.planner.plans;

import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.planner.catalog.constraint.AddedIndex;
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

    /** What gives a new index the capacity that an index of a table has. */
    public static CapacityPlan ofIndex(TableDefinition table, String index, String successor) {
        TableSettings.Throughput units = table.settings().throughputOf(index);
        CapacitySettings capacity = table.settings().capacity();
        return new CapacityPlan(
                CapacityChange.of(
                        successor,
                        units == null ? UnitRates.NONE : units.rates(),
                        capacity.maximum(index),
                        capacity.warm().getOrDefault(index, UnitRates.NONE)),
                capacity.targets().entrySet().stream()
                        .filter(target -> target.getKey().index().equals(index))
                        .collect(Collectors.toMap(
                                target ->
                                        new Dimension(successor, target.getKey().direction()),
                                target -> Optional.of(target.getValue()))));
    }

    /** What the step of a change asks for, as far as it applies to the present billing mode of the table. */
    public static CapacityPlan of(AddedIndex index, TableSettings table) {
        boolean isProvisioned = table.throughput() != null;
        return new CapacityPlan(
                CapacityChange.of(
                        index.definition().name(),
                        isProvisioned ? index.units() : UnitRates.NONE,
                        isProvisioned ? UnitRates.NONE : index.maximum(),
                        index.warm()),
                index.targets().entrySet().stream()
                        .filter(target -> isProvisioned)
                        .collect(Collectors.toMap(Map.Entry::getKey, target -> Optional.of(target.getValue()))));
    }

    /** The step of a change that builds an index with this capacity. */
    public AddedIndex forIndex(IndexDefinition index) {
        Map<Dimension, ScalingTarget> scaled = new HashMap<>();
        targets.forEach((dimension, target) -> target.ifPresent(present -> scaled.put(dimension, present)));
        return new AddedIndex(
                index,
                change.units().getOrDefault(index.name(), UnitRates.NONE),
                change.maxima().getOrDefault(index.name(), UnitRates.NONE),
                change.warm().getOrDefault(index.name(), UnitRates.NONE),
                scaled);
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
