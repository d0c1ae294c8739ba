package io.partita.planner.catalog.constraint;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.table.IndexDefinition;
import java.util.Map;

/**
 * An index that a change has yet to build. It carries its capacity, because the index that it replaces is gone by then.
 *
 * @param units those that are provisioned; none for those of the table
 * @param maximum applies while the table is on demand
 */
public record AddedIndex(
        IndexDefinition definition,
        UnitRates units,
        UnitRates maximum,
        UnitRates warm,
        Map<Dimension, ScalingTarget> targets) {
    public AddedIndex {
        targets = Map.copyOf(targets);
    }
}
