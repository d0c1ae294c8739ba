package io.partita.planner.execute.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.ScaledLongs;
import io.partita.planner.model.expression.Row;
import java.math.BigDecimal;

/** SUM and AVG of the numbers among the values. */
final class Sum implements Accumulator.Reversible, Accumulator.Mergeable {
    private final boolean average;
    /** The sum is these digits at this scale, plus the large part. */
    private long digits;

    private int scale;
    private BigDecimal large = BigDecimal.ZERO;
    private long count;

    Sum(boolean average) {
        this.average = average;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        if (value instanceof NumberValue number) {
            count++;
            plus(number, 1);
        }
    }

    @Override
    public void remove(AttributeValue value) {
        if (value instanceof NumberValue number) {
            count--;
            plus(number, -1);
        }
    }

    private void plus(NumberValue number, int sign) {
        int common = Math.max(scale, number.scale());
        long sum = ScaledLongs.sum(
                ScaledLongs.shifted(digits, common - scale),
                ScaledLongs.shifted(sign * number.digits(), common - number.scale()));
        if (number.isCompact() && sum != ScaledLongs.OVERFLOW) {
            digits = sum;
            scale = common;
        } else {
            large = sum().add(sign < 0 ? number.value().negate() : number.value());
            digits = 0;
            scale = 0;
        }
    }

    /** A SUM that is an ordinary number is its own state. */
    @Override
    public AttributeValue state() {
        if (count == 0) {
            return NullValue.NULL;
        }
        return !average && large.signum() == 0 && ScaledLongs.isOrdinary(digits, scale)
                ? NumberValue.of(digits, scale)
                : ExactNumbers.state(sum(), BigDecimal.valueOf(count));
    }

    @Override
    public void merge(AttributeValue state) {
        if (state instanceof AttributeValue.ListValue) {
            large = large.add(ExactNumbers.ofState(state, 0));
            count += ExactNumbers.ofState(state, 1).longValue();
        } else {
            add(state, Row.EMPTY);
        }
    }

    private BigDecimal sum() {
        return large.add(BigDecimal.valueOf(digits, scale));
    }

    @Override
    public AttributeValue result() {
        if (count == 0) {
            return NullValue.NULL;
        }
        return average ? ExactNumbers.quotient(sum(), count, "AVG") : ExactNumbers.value(sum(), "SUM");
    }
}
