package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;

/** COUNT. */
final class Count implements Accumulator.Reversible, Accumulator.Mergeable {
    private long count;

    @Override
    public void add(AttributeValue value, Row row) {
        count++;
    }

    @Override
    public void remove(AttributeValue value) {
        count--;
    }

    @Override
    public AttributeValue state() {
        return result();
    }

    @Override
    public void merge(AttributeValue state) {
        count += ((AttributeValue.NumberValue) state).value().longValue();
    }

    @Override
    public AttributeValue result() {
        return AttributeValue.of(count);
    }
}
