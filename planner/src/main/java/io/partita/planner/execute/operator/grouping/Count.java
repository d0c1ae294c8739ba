package io.partita.planner.execute.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.expression.Row;

/** COUNT. */
final class Count implements Accumulator.Reversible {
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
    public void merge(Accumulator other) {
        count += ((Count) other).count;
    }

    @Override
    public AttributeValue result() {
        return AttributeValue.of(count);
    }
}
