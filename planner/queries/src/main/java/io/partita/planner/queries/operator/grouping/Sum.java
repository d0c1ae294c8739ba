package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Numbers;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;

/** SUM and AVG of the numbers among the values. */
final class Sum implements Accumulator.Reversible, Accumulator.Mergeable {
    private static final long[] POWERS = {1, 10, 100, 1_000, 10_000};

    /** A number of so many digits times any of these powers can be added to {@link #MOST} in a long. */
    private static final int SMALL_DIGITS = 14;

    private static final long MOST = Long.MAX_VALUE / 2;

    private final boolean average;
    /** The sum is the small part at this scale, plus the large part. */
    private int scale;

    private long small;
    private BigDecimal large = BigDecimal.ZERO;
    private long count;

    Sum(boolean average) {
        this.average = average;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        if (value instanceof NumberValue number) {
            count++;
            plus(number.value());
        }
    }

    @Override
    public void remove(AttributeValue value) {
        if (value instanceof NumberValue number) {
            count--;
            plus(number.value().negate());
        }
    }

    void addAll(BigDecimal total, long numbers) {
        count += numbers;
        plus(total);
    }

    /** Counts and amounts of money are added in a long, which makes no garbage. */
    private void plus(BigDecimal number) {
        if ((number.scale() > scale && number.scale() < POWERS.length) || Math.abs(small) > MOST) {
            large = sum();
            small = 0;
            scale = Math.max(scale, Math.min(number.scale(), POWERS.length - 1));
        }
        int zeros = scale - number.scale();
        if (zeros >= 0 && zeros < POWERS.length && number.precision() <= SMALL_DIGITS) {
            small += Numbers.digits(number) * POWERS[zeros];
        } else {
            large = large.add(number);
        }
    }

    private BigDecimal sum() {
        return large.add(BigDecimal.valueOf(small, scale));
    }

    /** A SUM that is an ordinary number is its own state. */
    @Override
    public AttributeValue state() {
        if (count == 0) {
            return NullValue.NULL;
        }
        BigDecimal sum = sum();
        return !average && Numbers.isShort(sum) && Math.abs(sum.scale()) < Numbers.MAX_DIGITS
                ? AttributeValue.of(sum)
                : ExactNumbers.state(sum, BigDecimal.valueOf(count));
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

    @Override
    public AttributeValue result() {
        if (count == 0) {
            return NullValue.NULL;
        }
        return average ? ExactNumbers.quotient(sum(), count, "AVG") : ExactNumbers.value(sum(), "SUM");
    }
}
