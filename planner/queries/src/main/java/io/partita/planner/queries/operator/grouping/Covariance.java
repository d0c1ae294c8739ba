package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.util.List;

/** Covariances, correlation and linear regression of pairs of numbers, from their exact sums. */
final class Covariance implements Accumulator.Reversible, Accumulator.Mergeable {
    private final AggregateFunction function;
    private BigDecimal n = BigDecimal.ZERO;
    private BigDecimal x = BigDecimal.ZERO;
    private BigDecimal y = BigDecimal.ZERO;
    private BigDecimal xx = BigDecimal.ZERO;
    private BigDecimal yy = BigDecimal.ZERO;
    private BigDecimal xy = BigDecimal.ZERO;

    Covariance(AggregateFunction function) {
        this.function = function;
    }

    @Override
    public void add(AttributeValue pair, Row row) {
        count(pair, BigDecimal.ONE);
    }

    @Override
    public void remove(AttributeValue pair) {
        count(pair, BigDecimal.ONE.negate());
    }

    private void count(AttributeValue pair, BigDecimal times) {
        List<AttributeValue> numbers = ((AttributeValue.ListValue) pair).elements();
        BigDecimal dependent = ((AttributeValue.NumberValue) numbers.get(0)).value();
        BigDecimal free = ((AttributeValue.NumberValue) numbers.get(1)).value();
        n = n.add(times);
        x = x.add(times.multiply(free));
        y = y.add(times.multiply(dependent));
        xx = xx.add(times.multiply(free).multiply(free));
        yy = yy.add(times.multiply(dependent).multiply(dependent));
        xy = xy.add(times.multiply(free).multiply(dependent));
    }

    @Override
    public AttributeValue state() {
        return ExactNumbers.state(n, x, y, xx, yy, xy);
    }

    @Override
    public void merge(AttributeValue state) {
        n = n.add(ExactNumbers.ofState(state, 0));
        x = x.add(ExactNumbers.ofState(state, 1));
        y = y.add(ExactNumbers.ofState(state, 2));
        xx = xx.add(ExactNumbers.ofState(state, 3));
        yy = yy.add(ExactNumbers.ofState(state, 4));
        xy = xy.add(ExactNumbers.ofState(state, 5));
    }

    /** SQL:2016, 10.9. */
    @Override
    public AttributeValue result() {
        BigDecimal ofX = n.multiply(xx).subtract(x.multiply(x));
        BigDecimal ofY = n.multiply(yy).subtract(y.multiply(y));
        BigDecimal ofBoth = n.multiply(xy).subtract(x.multiply(y));
        return switch (function) {
            case COVAR_POP -> quotient(ofBoth, n.multiply(n));
            case COVAR_SAMP -> quotient(ofBoth, n.multiply(n.subtract(BigDecimal.ONE)));
            case CORR -> quotient(ofBoth, ofX.multiply(ofY).sqrt(ExactNumbers.BEFORE_ROUNDING));
            case REGR_SLOPE -> quotient(ofBoth, ofX);
            case REGR_INTERCEPT -> quotient(y.multiply(xx).subtract(x.multiply(xy)), ofX);
            default -> ofY.signum() == 0 ? quotient(ofX, ofX) : quotient(ofBoth.multiply(ofBoth), ofX.multiply(ofY));
        };
    }

    private AttributeValue quotient(BigDecimal dividend, BigDecimal divisor) {
        return divisor.signum() == 0
                ? AttributeValue.nullValue()
                : ExactNumbers.value(dividend.divide(divisor, ExactNumbers.PRECISION), function.name());
    }
}
