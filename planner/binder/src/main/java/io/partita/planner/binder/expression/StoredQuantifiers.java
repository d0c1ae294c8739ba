package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Binds ANY and ALL for the values of document tables, so that each comparison converts as a single one does. */
public record StoredQuantifiers(ExpressionBinder expressions) {
    private static final String ANY = "ARRAY_ANY";
    private static final String ALL = "ARRAY_ALL";

    /** A test of a path against a listed array as one test for each element; null for any other call. */
    @Nullable
    Scalar ofListed(Expression.FunctionCall call) {
        List<Expression> arguments = call.arguments();
        boolean isAny = call.name().text().equalsIgnoreCase(ANY);
        if (!(isAny || call.name().text().equalsIgnoreCase(ALL))
                || arguments.size() != 3
                || !(arguments.get(0) instanceof Expression.PathExpression value)
                || !(arguments.get(1) instanceof Expression.StringLiteral operator)
                || !(expressions.orArray(arguments.get(2)) instanceof Expression.ListLiteral list)
                || list.elements().isEmpty()
                || list.elements().stream()
                        .anyMatch(each -> expressions.orArray(each) instanceof Expression.ListLiteral)
                || test(value, operator.value(), value) == null
                || !expressions.stored().isStored(expressions.bind(value))) {
            return null;
        }
        List<Expression> tests = list.elements().stream()
                .map(element -> test(value, operator.value(), element))
                .toList();
        return expressions.bind(
                tests.size() == 1
                        ? tests.get(0)
                        : isAny
                                ? new Expression.Or(tests, call.position())
                                : new Expression.And(tests, call.position()));
    }

    private static @Nullable Expression test(Expression value, String operator, Expression element) {
        if (operator.equals("LIKE") || operator.equals("ILIKE")) {
            Expression escape = new Expression.StringLiteral("\\", element.position());
            return new Expression.Like(
                    value, element, Optional.of(escape), operator.equals("ILIKE"), false, value.position());
        }
        return Arrays.stream(Expression.ComparisonOperator.values())
                .filter(each -> each.symbol().equals(operator))
                .findFirst()
                .map(each -> new Expression.Comparison(each, value, element, value.position()))
                .orElse(null);
    }

    /** Whether only the values can say how a value is ordered against the column of a subquery, because neither has a type that decides it. */
    public boolean needsEachPair(Scalar value, ColumnDescription column) {
        List<SqlType> types = List.of(expressions.types().of(value), column.certainType());
        return types.contains(SqlType.ANY)
                && !expressions.stored().times().areTimes(value, column, true)
                && types.stream().allMatch(type -> type == SqlType.ANY || type == SqlType.STRING)
                && (expressions.stored().mayVary(value) || expressions.stored().mayVary(column));
    }

    /** Compares a value with each element of an array. */
    public static Scalar ofArray(Scalar value, Expression.Quantified written, Scalar array) {
        return new Scalar.Call(
                FunctionLibrary.get(written.quantifier() == Expression.Quantifier.ANY ? ANY : ALL)
                        .operator(),
                List.of(
                        value,
                        new Scalar.Constant(AttributeValue.of(written.operator().symbol())),
                        array));
    }
}
