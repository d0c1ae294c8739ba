package io.partita.planner.binder.syntax;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Between;
import io.partita.parser.syntax.Expression.Comparison;
import io.partita.parser.syntax.Expression.ComparisonOperator;
import io.partita.parser.syntax.Expression.DistinctFrom;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.InList;
import io.partita.parser.syntax.Expression.InQuery;
import io.partita.parser.syntax.Expression.Is;
import io.partita.parser.syntax.Expression.IsState;
import io.partita.parser.syntax.Expression.Quantified;
import io.partita.parser.syntax.Expression.Quantifier;
import io.partita.parser.syntax.Expression.RowValue;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Predicates on rows of values, said by predicates on their single values. */
public final class RowPredicates {
    /** The comparisons grow with the square of the width. */
    private static final int MOST_ORDERED = 1_000;

    private RowPredicates() {}

    /** The same predicate without rows, apart from those that are sought in a subquery; null if it has none. */
    public static @Nullable Expression ofValues(Expression predicate) {
        if (predicate instanceof Comparison comparison) {
            return comparison(comparison);
        } else if (predicate instanceof Between between) {
            return between(between);
        } else if (predicate instanceof InList in) {
            RowValue row = row(in.operand());
            return row == null ? null : in(in, row);
        } else if (predicate instanceof Is is) {
            RowValue row = row(is.operand());
            return row == null || is.test() != IsState.NULL ? null : isNull(is, row);
        } else if (predicate instanceof DistinctFrom distinct) {
            return distinct(distinct);
        } else if (predicate instanceof Quantified quantified) {
            return quantified(quantified);
        }
        return null;
    }

    /** The row that an expression is, {@code (a, b)} or {@code ROW(a, b)}; null if it is none. */
    public static @Nullable RowValue row(Expression expression) {
        if (expression instanceof FunctionCall call
                && call.name().text().equalsIgnoreCase("ROW")
                && !call.name().quoted()
                && !call.arguments().isEmpty()) {
            return new RowValue(call.arguments(), call.position());
        }
        return expression instanceof RowValue row ? row : null;
    }

    // ---- comparisons ----

    /** {@code (a, b) = (1, 2)}: each equals its counterpart; {@code (a, b) > (1, 2)}: in the order of the places. */
    private static @Nullable Expression comparison(Comparison comparison) {
        RowValue left = row(comparison.left());
        RowValue right = row(comparison.right());
        if (left == null && right != null) {
            left = ofSubquery(comparison.left(), right);
        } else if (left != null && right == null) {
            right = ofSubquery(comparison.right(), left);
        }
        return left == null || right == null ? null : compared(comparison.operator(), left, right);
    }

    private static Expression compared(ComparisonOperator operator, RowValue left, RowValue right) {
        checkWidths(left, right);
        return switch (operator) {
            case EQUAL -> equal(left, right);
            case NOT_EQUAL -> new Expression.Not(equal(left, right), right.position());
            case LESS, LESS_OR_EQUAL -> ordered(ComparisonOperator.LESS, operator, left, right);
            case GREATER, GREATER_OR_EQUAL -> ordered(ComparisonOperator.GREATER, operator, left, right);
        };
    }

    private static void checkWidths(RowValue left, RowValue right) {
        if (left.elements().size() != right.elements().size()) {
            throw BindingRefusals.invalid(
                    "this row has " + right.elements().size() + " values, and the other one has "
                            + left.elements().size(),
                    right.position());
        }
    }

    private static Expression equal(RowValue left, RowValue right) {
        checkWidths(left, right);
        return all(
                IntStream.range(0, left.elements().size())
                        .mapToObj(place -> place(ComparisonOperator.EQUAL, left, right, place))
                        .toList(),
                right.position());
    }

    private static Expression place(ComparisonOperator operator, RowValue left, RowValue right, int place) {
        return new Comparison(
                operator, left.elements().get(place), right.elements().get(place), right.position());
    }

    /**
     * {@code a > 1 OR (a = 1 AND b > 2)}, and in front of it {@code a >= 1}, which follows from it and may be a condition
     * on a key.
     *
     * @param strict of all places but the last
     */
    private static Expression ordered(
            ComparisonOperator strict, ComparisonOperator last, RowValue left, RowValue right) {
        int width = left.elements().size();
        if (width == 1) {
            return place(last, left, right, 0);
        }
        if (width > MOST_ORDERED) {
            throw new QueryException(
                    QueryErrorCode.TOO_COMPLEX,
                    "rows that are compared by their order have at most " + MOST_ORDERED + " values",
                    left.position());
        }
        List<Expression> alternatives = new ArrayList<>();
        List<Expression> equalities = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            List<Expression> all = new ArrayList<>(equalities);
            all.add(place(i == width - 1 ? last : strict, left, right, i));
            alternatives.add(all(all, right.position()));
            equalities.add(place(ComparisonOperator.EQUAL, left, right, i));
        }
        ComparisonOperator lenient = strict == ComparisonOperator.LESS
                ? ComparisonOperator.LESS_OR_EQUAL
                : ComparisonOperator.GREATER_OR_EQUAL;
        return all(
                List.of(place(lenient, left, right, 0), new Expression.Or(alternatives, right.position())),
                right.position());
    }

    private static Expression all(List<Expression> conditions, Position position) {
        return conditions.size() == 1 ? conditions.get(0) : new Expression.And(conditions, position);
    }

    private static Expression any(List<Expression> conditions, Position position) {
        return conditions.size() == 1 ? conditions.get(0) : new Expression.Or(conditions, position);
    }

    /** The only row of a subquery, which is as wide as another row; null if the expression is something else. */
    private static @Nullable RowValue ofSubquery(Expression expression, RowValue other) {
        if (!(expression instanceof Expression.ScalarSubquery subquery)) {
            return null;
        }
        Position position = subquery.position();
        List<Identifier> names = IntStream.range(0, other.elements().size())
                .mapToObj(place -> new Identifier("c" + place, false, position))
                .toList();
        Expression list = new Expression.ListLiteral(
                names.stream()
                        .<Expression>map(name -> new Expression.PathExpression(name, List.of(), position))
                        .toList(),
                position);
        Relation rows = new Relation.Derived(
                subquery.query(), Optional.of(new Identifier("row", true, position)), names, position);
        Query.Select select =
                Query.Select.of(List.of(new Query.Output(list, Optional.empty(), position)), rows, Optional.empty());
        Expression row = new Expression.ScalarSubquery(
                new Query(List.of(), false, select, List.of(), Optional.empty(), Optional.empty(), position), position);
        return new RowValue(
                IntStream.range(0, names.size())
                        .<Expression>mapToObj(place -> new Expression.StepInto(
                                row, List.of(new Expression.IndexStep(place, Position.NONE)), position))
                        .toList(),
                position);
    }

    // ---- other predicates ----

    private static @Nullable Expression between(Between between) {
        RowValue operand = row(between.operand());
        RowValue low = row(between.low());
        RowValue high = row(between.high());
        if (operand == null || low == null || high == null) {
            return null;
        }
        Expression within = within(operand, low, high);
        Expression either =
                between.symmetric() ? any(List.of(within, within(operand, high, low)), between.position()) : within;
        return between.negated() ? new Expression.Not(either, between.position()) : either;
    }

    private static Expression within(RowValue operand, RowValue low, RowValue high) {
        return all(
                List.of(
                        compared(ComparisonOperator.GREATER_OR_EQUAL, operand, low),
                        compared(ComparisonOperator.LESS_OR_EQUAL, operand, high)),
                operand.position());
    }

    /** {@code (pk, sk) IN ((1, 2), (3, 4))}. */
    private static Expression in(InList in, RowValue row) {
        List<Expression> alternatives = new ArrayList<>();
        for (Expression candidate : in.candidates()) {
            RowValue values = row(candidate);
            if (values == null) {
                throw BindingRefusals.invalid(
                        "a row of values is compared with rows: ((..), (..))", candidate.position());
            }
            alternatives.add(equal(row, values));
        }
        Expression among = any(alternatives, in.position());
        return in.negated() ? new Expression.Not(among, in.position()) : among;
    }

    /** A row is NULL if all values are, and NOT NULL if none is: some rows are neither. */
    private static Expression isNull(Is is, RowValue row) {
        return all(
                row.elements().stream()
                        .<Expression>map(value -> new Is(value, is.test(), is.negated(), is.position()))
                        .toList(),
                is.position());
    }

    private static @Nullable Expression distinct(DistinctFrom distinct) {
        RowValue left = row(distinct.left());
        RowValue right = row(distinct.right());
        if (left == null || right == null) {
            return null;
        }
        checkWidths(left, right);
        List<Expression> places = IntStream.range(0, left.elements().size())
                .<Expression>mapToObj(place -> new DistinctFrom(
                        left.elements().get(place),
                        right.elements().get(place),
                        distinct.negated(),
                        distinct.position()))
                .toList();
        return distinct.negated() ? all(places, distinct.position()) : any(places, distinct.position());
    }

    private static @Nullable Expression quantified(Quantified quantified) {
        RowValue row = row(quantified.left());
        boolean any = quantified.operator() == ComparisonOperator.EQUAL && quantified.quantifier() == Quantifier.ANY;
        boolean none =
                quantified.operator() == ComparisonOperator.NOT_EQUAL && quantified.quantifier() == Quantifier.ALL;
        return row == null || !(any || none) ? null : new InQuery(row, quantified.query(), none, quantified.position());
    }
}
