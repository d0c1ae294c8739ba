package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.VectorValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cast to VECTOR.
 *
 * @param isLenient whether it gives NULL for a value that is no such vector
 */
public record VectorCast(int dimensions, boolean isLenient) implements ScalarFunction {

    @Override
    public String symbol() {
        return "vector";
    }

    @Override
    public SqlType resultType() {
        return SqlType.LIST;
    }

    @Override
    public boolean isStrict(int place) {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        try {
            return Truth.isKnown(value) ? VectorValues.of(value, dimensions) : value;
        } catch (QueryException unfit) {
            if (isLenient) {
                return AttributeValue.nullValue();
            }
            throw unfit;
        }
    }
}
