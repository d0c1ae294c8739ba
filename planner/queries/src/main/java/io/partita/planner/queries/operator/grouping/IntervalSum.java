package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;

/** SUM and AVG of intervals. */
final class IntervalSum implements Accumulator.Reversible, Accumulator.Mergeable {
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
    public AttributeValue state() {
        return ExactNumbers.state(sum.months(), sum.days(), sum.seconds(), BigDecimal.valueOf(count));
    }

    @Override
    public void merge(AttributeValue state) {
        sum = sum.plus(new Interval(
                ExactNumbers.ofState(state, 0), ExactNumbers.ofState(state, 1), ExactNumbers.ofState(state, 2)));
        count += ExactNumbers.ofState(state, 3).longValue();
    }

    @Override
    public AttributeValue result() {
        if (count == 0) {
            return AttributeValue.nullValue();
        }
        return (average ? sum.dividedBy(BigDecimal.valueOf(count)) : sum).value();
    }
}
