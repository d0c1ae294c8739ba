package io.partita.planner.catalog.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import java.util.List;

/** The check of WITH CHECK OPTION. Its operands are the conjuncts of the view, and it fails unless all are true. */
public record ViewCondition(String view) implements ScalarFunction {
    @Override
    public String symbol() {
        return "CHECK OPTION";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        if (!operands.stream().allMatch(conjunct -> Truth.isTrue(conjunct.evaluate(row, arguments)))) {
            throw new QueryException(
                    QueryErrorCode.OUTSIDE_OF_VIEW,
                    "the view \"" + view
                            + "\" has a check option, and would not show this row; change the values, or write the table itself");
        }
        return AttributeValue.of(true);
    }
}
