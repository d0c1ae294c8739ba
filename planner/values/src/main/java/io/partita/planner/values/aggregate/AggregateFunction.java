package io.partita.planner.values.aggregate;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.row.ValueOrder;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Functions over the rows of a group (SQL:2016, 10.9). NULL and MISSING do not count, except for COUNT(*), ARRAY_AGG
 * and ANY_VALUE; of no values the result is NULL, except for COUNT.
 */
public enum AggregateFunction implements WindowFunction {
    COUNT,
    SUM,
    AVG,
    /** By the order that ORDER BY has. */
    MIN,
    MAX,
    /** Text, and optionally a separator. */
    LISTAGG,
    ARRAY_AGG,
    /** A value, and the part of the others that it is not less than; between two numbers where it lies between. */
    PERCENTILE_CONT,
    /** As PERCENTILE_CONT, but always one of the values. */
    PERCENTILE_DISC,
    /** The most frequent value, of several the first. */
    MODE,
    /** The variants for intervals, which the binder chooses by the type of the operand. */
    INTERVAL_SUM,
    INTERVAL_AVG,
    INTERVAL_MIN,
    INTERVAL_MAX,
    INTERVAL_PERCENTILE,
    /** The variants for a column that ignores case. */
    FOLDED_MIN,
    FOLDED_MAX,
    STDDEV_POP,
    STDDEV_SAMP,
    VAR_POP,
    VAR_SAMP,
    /** Of pairs of numbers, the dependent one first. */
    COVAR_POP,
    COVAR_SAMP,
    CORR,
    REGR_SLOPE,
    REGR_INTERCEPT,
    REGR_R2,
    EVERY,
    SOME,
    BIT_AND,
    BIT_OR,
    BIT_XOR,
    ANY_VALUE,
    /** The only value of a scalar subquery; more than one row is an error (SQLSTATE 21000). */
    SINGLE_VALUE,
    /** Of the places of keys: a bit for each, the last one lowest, which is set where the grouping set leaves it out. */
    GROUPING,
    /** A list of the first two values, for {@link OnlyValue}. */
    FIRST_TWO;

    /** Whether a NULL counts as a value. */
    public boolean countsNulls() {
        return switch (this) {
            case ARRAY_AGG, ANY_VALUE, SINGLE_VALUE, FIRST_TWO -> true;
            default -> false;
        };
    }

    /** Whether it is a function of pairs of numbers. */
    public boolean takesPairs() {
        return switch (this) {
            case COVAR_POP, COVAR_SAMP, CORR, REGR_SLOPE, REGR_INTERCEPT, REGR_R2 -> true;
            default -> false;
        };
    }

    /** Returns the function that computes this one over intervals. */
    public AggregateFunction ofIntervals() {
        return switch (this) {
            case SUM -> INTERVAL_SUM;
            case AVG -> INTERVAL_AVG;
            case MIN -> INTERVAL_MIN;
            case MAX -> INTERVAL_MAX;
            case PERCENTILE_CONT -> INTERVAL_PERCENTILE;
            default -> this;
        };
    }

    /** Returns the function that computes this one over a column that ignores case. */
    public AggregateFunction ignoringCase() {
        return switch (this) {
            case MIN -> FOLDED_MIN;
            case MAX -> FOLDED_MAX;
            default -> this;
        };
    }

    /** Returns the types that the first operand may have; empty if it may have any. */
    public List<AttributeType> operandTypes() {
        return switch (this) {
            case SUM, AVG, STDDEV_POP, STDDEV_SAMP, VAR_POP, VAR_SAMP, PERCENTILE_CONT, BIT_AND, BIT_OR, BIT_XOR ->
                List.of(AttributeType.N);
            case EVERY, SOME -> List.of(AttributeType.BOOL);
            case LISTAGG -> List.of(AttributeType.S, AttributeType.N);
            default -> takesPairs() ? List.of(AttributeType.N) : List.of();
        };
    }

    /** Returns the order in which the result is the greatest value, or null unless this is a MIN or a MAX. */
    public @Nullable Comparator<AttributeValue> extremeOrder() {
        return switch (this) {
            case MAX -> ValueOrder.ASCENDING;
            case MIN -> ValueOrder.ASCENDING.reversed();
            case FOLDED_MAX -> FoldedCase.ORDER;
            case FOLDED_MIN -> FoldedCase.ORDER.reversed();
            case INTERVAL_MAX ->
                Comparator.comparing(value -> Interval.of(value).length());
            case INTERVAL_MIN ->
                Comparator.comparing(value -> Interval.of(value).length().negate());
            default -> null;
        };
    }
}
