package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Draws its first operand once, for all mentions in its second: {@code CASE ROUND(RANDOM()) WHEN 0 … WHEN 1 …} compares one number twice.
 */
public record DrawnOnce(Mention mention, SqlType resultType) implements ScalarFunction {
    /**
     * Stands for the drawn value.
     *
     * @param place among the operands of one operator, which tells their values apart
     */
    public record Mention(int place, SqlType resultType) implements ScalarFunction {
        @Override
        public String symbol() {
            return "drawn";
        }

        @Override
        public boolean isDeterministic() {
            return false;
        }

        @Override
        public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
            throw new IllegalStateException("the value has not been drawn");
        }
    }

    @Override
    public String symbol() {
        return "draw";
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return filled(operands.get(1), value == null ? new Scalar.Missing() : new Scalar.Constant(value))
                .evaluate(row, arguments);
    }

    private Scalar filled(Scalar scalar, Scalar value) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scalar;
        } else if (call.function() instanceof DrawnOnce inner && inner.mention().equals(mention)) {
            // Its mentions stand for its own value.
            return scalar;
        }
        return call.function().equals(mention)
                ? value
                : new Scalar.Call(
                        call.function(),
                        call.operands().stream()
                                .map(operand -> filled(operand, value))
                                .toList());
    }
}
