package io.partita.planner.values.aggregate;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import java.util.List;

/** The value of a correlated subquery. A join computes the subquery also for rows that never ask for it, so a second value fails only here. */
public enum OnlyValue implements ScalarFunction {
    /** Takes the result of {@link AggregateFunction#FIRST_TWO}. */
    ONLY;

    public static QueryException severalRows() {
        return new QueryException(
                QueryErrorCode.MORE_THAN_ONE_ROW,
                "a subquery that stands for one value returned more than one row; add a condition or LIMIT 1, or use IN or EXISTS");
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        List<AttributeValue> values =
                operands.get(0).evaluate(row, arguments) instanceof ListValue list ? list.elements() : List.of();
        if (values.size() > 1) {
            throw severalRows();
        }
        return values.isEmpty() ? Truth.UNKNOWN : values.get(0);
    }
}
