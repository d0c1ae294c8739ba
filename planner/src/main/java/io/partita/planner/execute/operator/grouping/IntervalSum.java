package io.partita.planner.execute.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.interval.Interval;
import java.math.BigDecimal;

/** SUM and AVG of intervals. */
final class IntervalSum implements Accumulator.Reversible {
    private final boolean average;
    private Interval sum = Interval.ZERO;
    private long count;

    IntervalSum(boolean average) {
        this.average = average;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        sum = sum.plus(Interval.of(value));
        count++;
    }

    @Override
    public void remove(AttributeValue value) {
        sum = sum.minus(Interval.of(value));
        count--;
    }

    @Override
    public void merge(Accumulator other) {
        IntervalSum that = (IntervalSum) other;
        sum = sum.plus(that.sum);
        count += that.count;
    }

    @Override
    public AttributeValue result() {
        if (count == 0) {
            return AttributeValue.nullValue();
        }
        return (average ? sum.dividedBy(BigDecimal.valueOf(count)) : sum).value();
    }
}
