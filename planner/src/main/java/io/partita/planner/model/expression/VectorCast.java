package io.partita.planner.model.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.VectorValues;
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
