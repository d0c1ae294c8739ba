package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads JSON text as the document that it spells. Any other value stays as it is. */
public enum ParsedText implements ScalarFunction {
    JSON;

    @Override
    public String symbol() {
        return "parsed";
    }

    @Override
    public boolean isStrict(int place) {
        return true;
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return read(operands.get(0).evaluate(row, arguments));
    }

    public static @Nullable AttributeValue read(@Nullable AttributeValue value) {
        try {
            return value instanceof AttributeValue.StringValue text ? ValueJson.parse(text.value()) : value;
        } catch (QueryException noJson) {
            return value;
        }
    }
}
