package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.syntax.AggregateNames;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.values.function.GeneratedSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rewrites {@code SELECT UNNEST(ARRAY_AGG(x))} as two queries, because the groups have to exist before the function makes rows of them. That also holds for a series of a key of the groups. */
record ExpandedAggregates(Binding binding) {
    static boolean areIn(Select select) {
        return select.items().stream().allMatch(Output.class::isInstance)
                && select.items().stream().anyMatch(item -> expands((Output) item, select));
    }

    private static boolean expands(Output item, Select select) {
        return item.expression() instanceof FunctionCall call
                && makesRows(call)
                && call.equals(FunctionCall.of(call.name(), call.arguments(), call.position()))
                && (Operands.anyMatch(call, ExpandedAggregates::isAggregate)
                        || (select.groupBy().isEmpty()
                                && select.items().stream()
                                        .anyMatch(other -> Operands.anyMatch(
                                                ((Output) other).expression(), ExpandedAggregates::isAggregate)))
                        || (!select.groupBy().isEmpty()
                                && select.groupBy().stream()
                                        .allMatch(each -> each instanceof Query.GroupKeys keys
                                                && keys.keys().stream().noneMatch(key -> mayName(key, item, select)))));
    }

    private static boolean makesRows(Expression part) {
        return part instanceof FunctionCall call
                && GeneratedSeries.makesRows(call.name().text());
    }

    private static boolean isAggregate(Expression part) {
        return part instanceof FunctionCall call
                && call.over().isEmpty()
                && AggregateNames.find(call.name().text()) != null;
    }

    /** Whether a key of GROUP BY may be an item that makes rows. Those are then made first. */
    private static boolean mayName(Expression key, Output item, Select select) {
        if (key instanceof Expression.NumberLiteral number) {
            return select.items()
                    .get(OrderBinder.ordinal(number, select.items().size(), "GROUP BY"))
                    .equals(item);
        }
        return Operands.anyMatch(key, ExpandedAggregates::makesRows)
                || (key instanceof PathExpression path
                        && item.alias()
                                .filter(alias -> FromSource.matches(alias, path.root()))
                                .isPresent());
    }

    /** The outer SELECT, which has the same columns. */
    Select outer(Select select) {
        Position at = select.position();
        List<Identifier> names = new ArrayList<>();
        List<SelectItem> inner = new ArrayList<>();
        List<SelectItem> outer = new ArrayList<>();
        for (SelectItem item : select.items()) {
            Output output = (Output) item;
            Expression value = output.expression() instanceof FunctionCall call && expands(output, select)
                    ? FunctionCall.of(
                            call.name(),
                            call.arguments().stream()
                                    .map(each -> each instanceof Expression.StringLiteral
                                                    || each instanceof Expression.Parameter
                                            ? each
                                            : column(new Output(each, Optional.empty(), at), inner, names))
                                    .toList(),
                            call.position())
                    : column(output, inner, names);
            outer.add(new Output(value, Optional.of(label(output)), output.position()));
        }
        Select groups = new Select(
                select.hints(),
                false,
                List.of(),
                inner,
                Optional.empty(),
                select.from(),
                select.where(),
                select.groupBy(),
                select.having(),
                select.windows(),
                select.qualify(),
                at);
        Relation from = new Relation.Derived(Query.of(groups), Optional.empty(), names, at);
        return new Select(
                List.of(),
                select.distinct(),
                select.distinctOn(),
                outer,
                Optional.empty(),
                Optional.of(from),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                at);
    }

    /** Adds an item to the inner SELECT, and returns its name in the outer one. */
    private static Expression column(Output item, List<SelectItem> inner, List<Identifier> names) {
        Identifier name = new Identifier("item " + names.size(), true, item.position());
        inner.add(item);
        names.add(name);
        return new PathExpression(name, List.of(), item.position());
    }

    private Identifier label(Output output) {
        ExpressionBinder expressions = new ExpressionBinder(binding, null);
        return expressions
                .alias(output)
                .orElseGet(() -> new Identifier(
                        output.expression() instanceof PathExpression path
                                ? ColumnLabels.of(path)
                                : expressions.text(output.expression()),
                        true,
                        output.position()));
    }
}
