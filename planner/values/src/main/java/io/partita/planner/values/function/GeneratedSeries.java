package io.partita.planner.values.function;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.function.time.TimeFunctions;
import io.partita.planner.values.function.time.TimeShifts;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** GENERATE_SERIES of a start, a stop and a step. Its elements are made one by one, and never exist as a list. */
public enum GeneratedSeries implements ScalarFunction {
    NUMBERS,
    /** The step is an interval, which is added again and again. */
    TIMESTAMPS;

    public static final String NAME = "GENERATE_SERIES";

    /** Whether a function of this name makes rows. */
    public static boolean makesRows(String name) {
        return name.equalsIgnoreCase(NAME) || name.equalsIgnoreCase("UNNEST") || RowFunction.find(name) != null;
    }

    @Override
    public String symbol() {
        return NAME;
    }

    /** So that it is not folded into a constant. */
    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        throw new IllegalStateException("a series is no value");
    }

    /** The number of elements if the literals tell it, and otherwise a guess. */
    public static double size(Scalar collection, double guess) {
        if (collection instanceof Scalar.Call call && call.function() == NUMBERS) {
            double[] numbers = call.operands().stream()
                    .mapToDouble(operand -> operand instanceof Scalar.Constant constant
                                    && constant.value() instanceof NumberValue number
                            ? number.value().doubleValue()
                            : Double.NaN)
                    .toArray();
            double size = (numbers[1] - numbers[0]) / numbers[2] + 1;
            return Double.isFinite(size) ? Math.max(1, size) : guess;
        }
        return guess;
    }

    /**
     * The elements; none if an operand is NULL.
     *
     * @throws QueryException INVALID_VALUE if the step is 0
     */
    public Iterator<AttributeValue> elements(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue[] values = operands.stream()
                .map(operand -> operand.evaluate(row, arguments))
                .toArray(AttributeValue[]::new);
        if (!Stream.of(values).allMatch(Truth::isKnown)) {
            return Collections.emptyIterator();
        }
        if (this == NUMBERS && !Stream.of(values).allMatch(NumberValue.class::isInstance)) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH, NAME + " takes numbers, or two timestamps and an interval");
        }
        Inputs in = new Inputs(arguments, values);
        int direction = (this == NUMBERS ? in.number(2) : in.interval(2).length()).signum();
        if (direction == 0) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, "the step of " + NAME + " cannot be 0");
        }
        return (this == NUMBERS ? numbers(in, direction) : timestamps(in, direction)).iterator();
    }

    private static Stream<AttributeValue> numbers(Inputs in, int direction) {
        BigDecimal stop = in.number(1);
        BigDecimal step = in.number(2);
        return Stream.iterate(in.number(0), number -> number.compareTo(stop) != direction, step::add)
                .map(Arithmetic::number);
    }

    private static Stream<AttributeValue> timestamps(Inputs in, int direction) {
        boolean isZoned = in.moment(0) instanceof ZonedDateTime || in.moment(1) instanceof ZonedDateTime;
        UnaryOperator<Temporal> formed = time -> isZoned ? TimeShifts.zoned(time, in) : TimeShifts.timestamp(time);
        Temporal stop = formed.apply(in.moment(1));
        Interval step = in.interval(2);
        return Stream.iterate(
                        formed.apply(in.moment(0)),
                        time -> Duration.between(stop, time).compareTo(Duration.ZERO) * direction <= 0,
                        time -> TimeShifts.plus(time, step))
                .map(TimeFunctions::text);
    }
}
