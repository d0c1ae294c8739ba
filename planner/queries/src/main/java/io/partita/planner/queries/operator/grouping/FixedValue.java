package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;

/** The value of GROUPING, which is the same whatever rows there are. */
record FixedValue(AttributeValue result) implements Accumulator.Mergeable {

    @Override
    public void add(AttributeValue value, Row row) {
        // Says nothing about it.
    }

    @Override
    public AttributeValue state() {
        return result;
    }

    @Override
    public void merge(AttributeValue state) {
        // The same group has the same value.
    }
}
