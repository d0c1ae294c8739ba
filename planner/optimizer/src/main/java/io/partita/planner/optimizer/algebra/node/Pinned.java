package io.partita.planner.optimizer.algebra.node;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps Calcite from moving a condition. No plan has it. */
public enum Pinned implements ScalarFunction {
    /** Its first operand. The others are columns of both sides of a join, so that no rule takes the call to one of them. */
    TO_JOIN;

    @Override
    public String symbol() {
        return "pinned";
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return operands.get(0).evaluate(row, arguments);
    }
}
