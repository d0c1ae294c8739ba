package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.SortItem;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.implicit.DocumentOrder;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * ORDER BY: the name of an output, its number, or an expression over the item. NULL and MISSING stand behind the values,
 * before them under DESC.
 */
final class OrderBinder {
    private final AliasScope aliases;
    private final ExpressionBinder expressions;
    private final List<SelectListBinder.Item> outputs;
    private final List<ColumnDescription> columns;

    /**
     * A binder of one ORDER BY.
     *
     * @param isColumn whether a name in an expression means a column of the input, and so no alias
     * @param outputs of the SELECT; none for a star
     * @param columns as they are shown; of a star those that are known
     */
    OrderBinder(
            Binding binding,
            Scope scope,
            Predicate<Identifier> isColumn,
            List<SelectListBinder.Item> outputs,
            List<ColumnDescription> columns) {
        this.aliases = new AliasScope(
                binding, scope, isColumn.or(name -> binding.names().isUnsampled(name.text())), outputs);
        this.expressions = new ExpressionBinder(binding, aliases);
        this.outputs = outputs;
        this.columns = columns;
    }

    List<SortTerm> bind(List<SortItem> items) {
        return items.stream()
                .map(item -> term(item, compared(item.expression())))
                .toList();
    }

    /** The keys of DISTINCT ON, which are named as the terms are. */
    List<Scalar> values(List<Expression> keys) {
        return keys.stream().map(this::compared).toList();
    }

    /** The condition of QUALIFY, in which an alias may stand. */
    Scalar condition(Expression condition) {
        return expressions.condition(condition);
    }

    private Scalar compared(Expression expression) {
        Scalar value = value(expression);
        return expressions.ignoresCase(value)
                ? FoldedCase.of(value)
                : expressions.orderedDocuments().key(value);
    }

    static SortTerm term(SortItem item, Scalar value) {
        boolean ascending = item.direction() != SortItem.Direction.DESCENDING;
        boolean nullsFirst =
                item.nulls().map(nulls -> nulls == SortItem.NullOrder.FIRST).orElse(!ascending);
        return new SortTerm(value, ascending, nullsFirst);
    }

    private Scalar value(Expression expression) {
        if (expression instanceof Expression.NumberLiteral number) {
            return byNumber(number);
        }
        if (expression instanceof Expression.PathExpression path && path.steps().isEmpty()) {
            Optional<Scalar> output = aliases.aliased(path.root()).or(() -> byLabel(path.root()));
            if (output.isPresent()) {
                return output.get();
            }
        }
        return expressions.bind(expression);
    }

    private Scalar byNumber(Expression.NumberLiteral number) {
        int index = ordinal(number, columns.size(), "ORDER BY");
        if (outputs.isEmpty()) {
            Identifier name = new Identifier(columns.get(index).label(), true, number.position());
            return expressions.bind(new Expression.PathExpression(name, List.of(), number.position()));
        }
        return outputs.get(index).scalar();
    }

    /** The only column of the result with this name. */
    private Optional<Scalar> byLabel(Identifier name) {
        OptionalInt found = outputs.isEmpty() ? OptionalInt.empty() : ViewOutputs.find(columns, name);
        List<Scalar> named = outputs.stream()
                .filter(output -> found.isPresent()
                        && output.column()
                                .label()
                                .equals(columns.get(found.getAsInt()).label()))
                .map(SelectListBinder.Item::scalar)
                .distinct()
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    static void checkOfDistinct(List<SortTerm> order, List<Scalar> outputs, Query query) {
        for (int i = 0; i < order.size(); i++) {
            Scalar key = CodedText.Order.unordered(EnumFunction.unordered(
                    DocumentOrder.unordered(StoredValue.stripForm(order.get(i).value()))));
            if (outputs.stream()
                    .noneMatch(output -> key.equals(StoredValue.stripForm(output))
                            || key.equals(FoldedCase.of(output))
                            || key.equals(TimeComparison.sortKey(output, SqlType.INTERVAL))
                            || key.equals(TimeComparison.sortKey(output, SqlType.TIMESTAMPTZ)))) {
                throw BindingRefusals.invalid(
                        "a SELECT DISTINCT can only be ordered by what it selects",
                        query.orderBy().get(i).position());
            }
        }
    }

    /** The place, from 0, of the column that a number means. */
    static int ordinal(Expression.NumberLiteral number, int columns, String clause) {
        boolean within = number.value().signum() > 0
                && number.value().compareTo(BigDecimal.valueOf(columns)) <= 0
                && number.value().stripTrailingZeros().scale() <= 0;
        if (!within) {
            throw BindingRefusals.invalid(
                    clause + " a number counts the columns from 1 to " + columns, number.position());
        }
        return number.value().intValueExact() - 1;
    }
}
