package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operators on intervals. NULL or MISSING as an operand is the result. */
public enum IntervalOperator implements ScalarFunction {
    PLUS(
            "INTERVAL_ADD(left INTERVAL, right INTERVAL) INTERVAL",
            in -> in.interval(0).plus(in.interval(1)).value()),
    MINUS(
            "INTERVAL_SUBTRACT(left INTERVAL, right INTERVAL) INTERVAL",
            in -> in.interval(0).minus(in.interval(1)).value()),
    TIMES(
            "INTERVAL_MULTIPLY(interval INTERVAL, factor NUMBER) INTERVAL",
            in -> in.interval(0).times(in.number(1)).value()),
    DIVIDE(
            "INTERVAL_DIVIDE(interval INTERVAL, divisor NUMBER) INTERVAL",
            in -> in.interval(0).dividedBy(in.number(1)).value()),
    PART(
            "DATE_PART(part STRING, interval INTERVAL) NUMBER",
            in -> Arithmetic.number(in.interval(1).part(in.text(0)))),
    SHIFT_DATE(
            "DATE_ADD(moment TIMESTAMP, interval INTERVAL) DATE",
            in -> TimeShifts.shifted(TimeShifts.date(in.moment(0)), in.interval(1))),
    SHIFT_TIME(
            "DATE_ADD(moment TIMESTAMP, interval INTERVAL) TIME",
            in -> TimeShifts.shifted(
                    TimeShifts.time(in.moment(0)),
                    Interval.ofSeconds(in.interval(1).seconds()))),
    SHIFT_TIMESTAMP(
            "DATE_ADD(moment TIMESTAMP, interval INTERVAL) TIMESTAMP",
            in -> TimeShifts.shifted(TimeShifts.timestamp(in.moment(0)), in.interval(1)));

    @SuppressWarnings("ImmutableEnumChecker")
    private final LibraryFunction function;

    IntervalOperator(String signature, LibraryFunction.Body body) {
        this.function = LibraryFunction.strict(Signature.of(signature), body);
    }

    public Scalar of(Scalar left, Scalar right) {
        return new Scalar.Call(this, List.of(left, right));
    }

    @Override
    public String symbol() {
        return function.symbol();
    }

    @Override
    public SqlType resultType() {
        return SqlType.valueOf(function.signature().result());
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return function.evaluate(operands, row, arguments);
    }
}
