package io.partita.planner.binder.expression;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Optional;

/** {@code (a, b) OVERLAPS (c, d)}. A period includes its start, and its end only if both are equal. */
record OverlapBinder(ExpressionBinder expressions, Position at) {
    static boolean binds(Expression.FunctionCall call) {
        return call.name().text().equalsIgnoreCase("PERIODS_OVERLAP")
                && call.arguments().size() == 4;
    }

    private record Period(Expression start, Expression end) {}

    Scalar bind(List<Expression> ends) {
        Period one = period(ends.get(0), ends.get(1));
        Period two = period(ends.get(2), ends.get(3));
        return expressions.bind(new Expression.Or(
                List.of(
                        startsWithin(one, two),
                        startsWithin(two, one),
                        new Expression.And(
                                List.of(
                                        compare(one.start(), Expression.ComparisonOperator.EQUAL, two.start()),
                                        compare(one.end(), Expression.ComparisonOperator.GREATER_OR_EQUAL, one.start()),
                                        compare(
                                                two.end(),
                                                Expression.ComparisonOperator.GREATER_OR_EQUAL,
                                                two.start())),
                                at)),
                at));
    }

    /** The ends may come in either order, and the second may be a length. An unknown one counts as the later. */
    private Period period(Expression first, Expression written) {
        Expression second = expressions.types().of(expressions.bind(written)) == SqlType.INTERVAL
                ? new Expression.Arithmetic(Expression.ArithmeticOperator.PLUS, first, written, at)
                : written;
        Expression isReversed = new Expression.Or(
                List.of(
                        new Expression.Is(first, Expression.IsState.NULL, false, at),
                        compare(second, Expression.ComparisonOperator.LESS, first)),
                at);
        return new Period(choice(isReversed, second, first), choice(isReversed, first, second));
    }

    private Expression startsWithin(Period later, Period earlier) {
        return new Expression.And(
                List.of(
                        compare(earlier.start(), Expression.ComparisonOperator.LESS, later.start()),
                        compare(later.start(), Expression.ComparisonOperator.LESS, earlier.end())),
                at);
    }

    private Expression choice(Expression condition, Expression then, Expression otherwise) {
        return new Expression.Case(
                Optional.empty(), List.of(new Expression.When(condition, then, at)), Optional.of(otherwise), at);
    }

    private Expression compare(Expression left, Expression.ComparisonOperator operator, Expression right) {
        return new Expression.Comparison(operator, left, right, at);
    }
}
