package io.partita.planner.binder.syntax;

import io.partita.parser.syntax.Expression.ComparisonOperator;
import io.partita.planner.values.expression.ScalarFunctions;

/** The functions behind the comparison operators of SQL. */
public final class ComparisonFunctions {
    private ComparisonFunctions() {}

    public static ScalarFunctions of(ComparisonOperator operator) {
        return switch (operator) {
            case EQUAL -> ScalarFunctions.EQUAL;
            case NOT_EQUAL -> ScalarFunctions.NOT_EQUAL;
            case LESS -> ScalarFunctions.LESS;
            case LESS_OR_EQUAL -> ScalarFunctions.LESS_OR_EQUAL;
            case GREATER -> ScalarFunctions.GREATER;
            case GREATER_OR_EQUAL -> ScalarFunctions.GREATER_OR_EQUAL;
        };
    }
}
