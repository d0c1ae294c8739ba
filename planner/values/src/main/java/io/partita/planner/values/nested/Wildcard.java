package io.partita.planner.values.nested;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The steps of a path from its first wildcard on. Each takes the list of the values that the path has reached, and gives the next. */
public enum Wildcard implements ScalarFunction {
    /** The list of the value before the first wildcard; empty if that is NULL or missing. */
    EACH,
    EACH_ELEMENT,
    EACH_MEMBER,
    /** The further operands are names and subscripts. A value that lacks them is left out. */
    EACH_STEP;

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public SqlType resultType() {
        return SqlType.LIST;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue reached = operands.get(0).evaluate(row, arguments);
        Stream<AttributeValue> values = this == EACH ? Stream.ofNullable(reached) : Spread.elements(reached).stream();
        List<AttributeValue> next = values.filter(Truth::isKnown)
                .flatMap(value -> after(value, operands, row, arguments))
                .toList();
        arguments.spend(next.size());
        return AttributeValue.of(next);
    }

    private Stream<AttributeValue> after(AttributeValue value, List<Scalar> operands, Row row, Arguments arguments) {
        return switch (this) {
            case EACH -> Stream.of(value);
            case EACH_ELEMENT -> RangedValue.isCollection(value) ? Spread.elements(value).stream() : Stream.of(value);
            case EACH_MEMBER -> RangedValue.members(value).values().stream();
            case EACH_STEP -> {
                List<Scalar> steps = new ArrayList<>(operands);
                steps.set(0, new Scalar.Constant(value));
                yield Stream.ofNullable(ScalarFunctions.STEP.evaluate(steps, row, arguments));
            }
        };
    }
}
