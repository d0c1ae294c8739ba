package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.interval.Interval;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What PERCENTILE_CONT and PERCENTILE_DISC find among sorted values, at a fraction of the way from first to last. */
final class Percentile implements Function<List<AttributeValue>, AttributeValue> {
    private final BigDecimal fraction;
    private final boolean isContinuous;

    private Percentile(BigDecimal fraction, boolean isContinuous) {
        this.fraction = fraction;
        this.isContinuous = isContinuous;
    }

    /**
     * The percentile at a fraction; NULL for the fraction NULL.
     *
     * @throws QueryException NUMBER_OUT_OF_RANGE if the fraction is not from 0 to 1, TYPE_MISMATCH if it is no number
     */
    static Function<List<AttributeValue>, AttributeValue> at(
            @Nullable AttributeValue fraction, AggregateFunction function) {
        if (fraction == null || fraction == NullValue.NULL) {
            return values -> NullValue.NULL;
        } else if (!(fraction instanceof NumberValue number)) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "the fraction of " + function + " is a number, not a "
                            + fraction.type().words());
        } else if (number.value().signum() < 0 || number.value().compareTo(BigDecimal.ONE) > 0) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    "the fraction of " + function + " is a number from 0 to 1, not " + number.text());
        } else {
            return new Percentile(number.value(), function != AggregateFunction.PERCENTILE_DISC);
        }
    }

    /** SQL:2016, 10.9. */
    @Override
    public AttributeValue apply(List<AttributeValue> sorted) {
        if (!isContinuous) {
            BigDecimal place = fraction.multiply(BigDecimal.valueOf(sorted.size()));
            int index = place.setScale(0, RoundingMode.CEILING).intValueExact() - 1;
            return sorted.get(Math.max(index, 0));
        }
        BigDecimal place = fraction.multiply(BigDecimal.valueOf(sorted.size() - 1L));
        int below = place.setScale(0, RoundingMode.FLOOR).intValueExact();
        BigDecimal beyond = place.subtract(BigDecimal.valueOf(below));

        if (beyond.signum() == 0) {
            return sorted.get(below);
        }
        if (!(sorted.get(below) instanceof NumberValue number)) {
            Interval first = Interval.of(sorted.get(below));
            return first.plus(Interval.of(sorted.get(below + 1)).minus(first).times(beyond))
                    .value();
        }
        BigDecimal low = number.value();
        BigDecimal high = ((NumberValue) sorted.get(below + 1)).value();
        return ExactNumbers.value(low.add(high.subtract(low).multiply(beyond)), "PERCENTILE_CONT");
    }

    /** The longest run of equal values, of several the first. */
    static AttributeValue mostFrequent(List<AttributeValue> sorted) {
        AttributeValue mode = sorted.get(0);
        int most = 0;
        int run = 0;
        for (int i = 0; i < sorted.size(); i++) {
            run = i > 0 && sorted.get(i).equals(sorted.get(i - 1)) ? run + 1 : 1;
            if (run > most) {
                most = run;
                mode = sorted.get(i);
            }
        }
        return mode;
    }
}
