package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LikePattern;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import java.util.List;

/** The text that every match of a pattern of LIKE begins with. Its operands are the pattern and an optional escape. It stands in plans only. */
public enum LikePrefix implements ScalarFunction {
    OF_PATTERN;

    @Override
    public String symbol() {
        return "prefix";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue pattern = operands.get(0).evaluate(row, arguments);
        AttributeValue escape = operands.size() > 1 ? operands.get(1).evaluate(row, arguments) : LikePattern.NO_ESCAPE;
        return Truth.isKnown(pattern) && Truth.isKnown(escape)
                ? AttributeValue.of(LikePattern.of(pattern, escape).leading())
                : Truth.UNKNOWN;
    }
}
