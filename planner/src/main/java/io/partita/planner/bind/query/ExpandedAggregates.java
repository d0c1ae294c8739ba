package io.partita.planner.bind.query;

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
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.expression.AggregateNames;
import io.partita.planner.bind.expression.ColumnLabels;
import io.partita.planner.bind.expression.ExpressionBinder;
import io.partita.planner.model.function.GeneratedSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rewrites {@code SELECT UNNEST(ARRAY_AGG(x))} as two queries, because the groups have to exist before the function makes rows of them. */
record ExpandedAggregates(Binding binding) {
    static boolean areIn(Select select) {
        return select.items().stream().allMatch(Output.class::isInstance)
                && select.items().stream().anyMatch(item -> expands(((Output) item).expression()));
    }

    private static boolean expands(Expression item) {
        return item instanceof FunctionCall call
                && GeneratedSeries.makesRows(call.name().text())
                && call.arguments().size() == 1
                && call.equals(FunctionCall.of(call.name(), call.arguments(), call.position()))
                && Operands.anyMatch(
                        call.arguments().get(0),
                        part -> part instanceof FunctionCall inner
                                && AggregateNames.find(inner.name().text()) != null);
    }

    /** The outer SELECT, which has the same columns. */
    Select outer(Select select) {
        Position at = select.position();
        List<Identifier> names = new ArrayList<>();
        List<SelectItem> inner = new ArrayList<>();
        List<SelectItem> outer = new ArrayList<>();
        for (SelectItem item : select.items()) {
            Output output = (Output) item;
            Identifier name = new Identifier("item " + names.size(), true, at);
            names.add(name);
            Expression value = new PathExpression(name, List.of(), at);
            if (output.expression() instanceof FunctionCall call && expands(call)) {
                inner.add(new Output(call.arguments().get(0), Optional.empty(), at));
                value = FunctionCall.of(call.name(), List.of(value), call.position());
            } else {
                inner.add(output);
            }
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
