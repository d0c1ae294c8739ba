package io.partita.planner.model.expression;

import io.partita.engine.api.item.AttributeValue;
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
