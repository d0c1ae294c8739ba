package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;

/** The values by which a join looks up the partners of one row, if there may be several. */
public enum LookupCandidates implements ScalarFunction {
    /** A list of its operands, and of the elements of those that are spread. It leaves out NULL. */
    OF;

    public static boolean are(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() == OF;
    }

    @Override
    public String symbol() {
        return "any_of";
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        List<AttributeValue> values = new ArrayList<>();
        for (Scalar operand : operands) {
            AttributeValue value = operand.evaluate(row, arguments);
            if (Spread.isSpread(operand)) {
                values.addAll(Spread.elements(value));
            } else {
                values.add(value);
            }
        }
        values.removeIf(value -> !Truth.isKnown(value));
        return AttributeValue.of(values);
    }
}
