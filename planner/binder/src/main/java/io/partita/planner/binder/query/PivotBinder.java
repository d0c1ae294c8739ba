package io.partita.planner.binder.query;

import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.values.type.ColumnDescription;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rewrites PIVOT as groups with filtered aggregates, and UNPIVOT as a join with the numbers of its columns. */
final class PivotBinder {
    private static final int MOST_COLUMNS = 1_000;

    private final Relation input;
    private final Position position;
    private final List<ColumnDescription> columns;

    /** @param binder is asked once, for the columns of the input */
    PivotBinder(Relation input, Function<Query, BoundRelation.Query> binder) {
        this.input = input;
        this.position = input.position();
        this.columns = binder.apply(
                        select(List.of(new Query.AllColumns(Optional.empty(), position)), input, Optional.empty()))
                .columns();
    }

    Relation derived(Relation.Pivot pivot) {
        if ((long) pivot.cases().size() * pivot.aggregates().size() > MOST_COLUMNS) {
            throw BindingRefusals.invalid("PIVOT makes at most " + MOST_COLUMNS + " columns", pivot.position());
        }
        List<Expression> keys = !pivot.keys().isEmpty()
                ? pivot.keys()
                : others(Stream.concat(
                                Stream.of(pivot.column()),
                                pivot.aggregates().stream().map(Output::expression))
                        .toList());
        List<Query.SelectItem> items = new ArrayList<>(outputs(keys));
        for (Output value : pivot.cases()) {
            Expression matches =
                    new Expression.DistinctFrom(pivot.column(), value.expression(), true, value.position());
            String label = value.alias().map(Identifier::text).orElseGet(() -> label(value.expression()));
            for (Output aggregate : pivot.aggregates()) {
                if (aggregate.alias().isEmpty() && pivot.aggregates().size() > 1) {
                    throw BindingRefusals.invalid(
                            "each of several aggregates of PIVOT needs a name: SUM(x) AS total", aggregate.position());
                }
                items.add(new Output(
                        PivotCell.of(aggregate.expression(), matches),
                        Optional.of(quoted(label
                                + aggregate
                                        .alias()
                                        .map(alias -> "_" + alias.text())
                                        .orElse(""))),
                        position));
            }
        }
        Query.Select groups = new Query.Select(
                List.of(),
                false,
                items,
                Optional.empty(),
                Optional.of(input),
                Optional.empty(),
                List.of(new Query.GroupKeys(keys, position)),
                Optional.empty(),
                List.of(),
                position);
        return new Relation.Derived(Query.of(groups), pivot.alias(), List.of(), pivot.position());
    }

    private static String label(Expression value) {
        if (value instanceof Expression.RowValue row) {
            return row.elements().stream().map(PivotBinder::label).collect(Collectors.joining("_"));
        } else if (value instanceof Expression.TemporalLiteral time) {
            return time.text();
        } else if (value instanceof PathExpression path) {
            return ColumnLabels.of(path);
        }
        return value instanceof Expression.StringLiteral text ? text.value() : StatementFormatter.format(value);
    }

    Relation derived(Relation.Unpivot unpivot) {
        Identifier number = quoted("number of the column");
        List<Expression.RowValue> numbers = new ArrayList<>();
        List<Expression.When> names = new ArrayList<>();
        List<Expression.When> values = new ArrayList<>();
        for (Output column : unpivot.columns()) {
            Expression own = new Expression.NumberLiteral(BigDecimal.valueOf(numbers.size()), Position.NONE);
            numbers.add(new Expression.RowValue(List.of(own), position));
            names.add(new Expression.When(
                    own,
                    new Expression.StringLiteral(
                            column.alias().map(Identifier::text).orElseGet(() -> label(column.expression())),
                            Position.NONE),
                    position));
            values.add(new Expression.When(own, column.expression(), position));
        }
        Expression value = new Expression.Case(Optional.of(path(number)), values, Optional.empty(), position);
        List<Query.SelectItem> items = new ArrayList<>(outputs(
                others(unpivot.columns().stream().map(Output::expression).toList())));
        items.add(new Output(
                new Expression.Case(Optional.of(path(number)), names, Optional.empty(), position),
                Optional.of(unpivot.name()),
                position));
        items.add(new Output(value, Optional.of(unpivot.value()), position));
        Relation each = new Relation.Derived(
                Query.of(new Query.Values(numbers, position)),
                Optional.of(quoted("columns of UNPIVOT")),
                List.of(number),
                position);
        Optional<Expression> isKnown = Optional.<Expression>of(
                        new Expression.Is(value, Expression.IsState.NULL, true, position))
                .filter(condition -> !unpivot.includesNulls());
        return new Relation.Derived(
                select(
                        items,
                        new Relation.Join(Relation.JoinKind.CROSS, input, each, Optional.empty(), position),
                        isKnown),
                unpivot.alias(),
                List.of(),
                unpivot.position());
    }

    /** The columns of the input that the expressions do not name. */
    private List<Expression> others(List<Expression> used) {
        return columns.stream()
                .map(ColumnDescription::label)
                .filter(label -> used.stream()
                        .noneMatch(expression -> Operands.anyMatch(expression, each -> names(each, label))))
                .map(label -> path(quoted(label)))
                .toList();
    }

    private boolean names(Expression expression, String label) {
        if (!(expression instanceof PathExpression path)) {
            return false;
        }
        OptionalInt found = ViewOutputs.find(columns, path.root());
        if (found.isEmpty()
                && !path.steps().isEmpty()
                && path.steps().get(0) instanceof Expression.NameStep qualified) {
            found = ViewOutputs.find(columns, qualified.name());
        }
        return found.isPresent() && columns.get(found.getAsInt()).label().equals(label);
    }

    private List<Output> outputs(List<Expression> expressions) {
        return expressions.stream()
                .map(each -> new Output(each, Optional.empty(), position))
                .toList();
    }

    private Identifier quoted(String name) {
        return new Identifier(name, true, position);
    }

    private Expression path(Identifier name) {
        return new PathExpression(name, List.of(), position);
    }

    private static Query select(List<Query.SelectItem> items, Relation from, Optional<Expression> where) {
        return Query.of(Query.Select.of(items, from, where));
    }
}
