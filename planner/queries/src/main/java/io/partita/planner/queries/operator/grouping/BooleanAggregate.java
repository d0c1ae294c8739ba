package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.values.row.Row;

/** EVERY and SOME of the booleans among the values. */
final class BooleanAggregate implements Accumulator.Reversible, Accumulator.Mergeable {
    private final boolean every;
    private long yes;
    private long no;

    BooleanAggregate(boolean every) {
        this.every = every;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        count(value, 1);
    }

    @Override
    public void remove(AttributeValue value) {
        count(value, -1);
    }

    private void count(AttributeValue value, int by) {
        if (value instanceof BooleanValue bool) {
            yes += bool.value() ? by : 0;
            no += bool.value() ? 0 : by;
        }
    }

    @Override
    public AttributeValue state() {
        return result();
    }

    @Override
    public void merge(AttributeValue state) {
        count(state, 1);
    }

    @Override
    public AttributeValue result() {
        if (yes + no == 0) {
            return NullValue.NULL;
        }
        return AttributeValue.of(every ? no == 0 : yes > 0);
    }
}
