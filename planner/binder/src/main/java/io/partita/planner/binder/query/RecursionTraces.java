package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.parser.syntax.Query.Trace;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.error.QueryException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites SEARCH and CYCLE to further columns of a recursive table. The way to a row is a list with one list of keys for each step; a breadth-first
 * order is a list of the depth and the keys.
 *
 * @param columns those that the table has without them
 */
record RecursionTraces(Query.CommonTable table, List<Identifier> columns) {
    /** The same table without the clauses. */
    Query.CommonTable rewritten(Query.SetOperation union) {
        if (!(union.right() instanceof Select step)
                || step.items().stream()
                        .anyMatch(item -> item instanceof Query.AllColumns star
                                && star.qualifier().isEmpty())) {
            throw misplaced(table);
        }
        Identifier parent = step.from().flatMap(this::ownName).orElseThrow(() -> misplaced(table));
        List<SelectItem> first = new ArrayList<>(
                columns.stream().map(name -> named(column(name), name)).toList());
        List<SelectItem> next = new ArrayList<>(first);
        List<SelectItem> stepItems = new ArrayList<>(step.items());
        List<Expression> conditions = new ArrayList<>(step.where().stream().toList());
        for (Trace trace : table.traces()) {
            stepItems.add(named(column(parent, trace.column()), trace.column()));
            trace.mark().ifPresent(mark -> {
                Expression isVisited = call("CONTAINS", column(trace.column()), list(keys(trace)));
                first.add(named(mark(trace, false), mark));
                next.add(named(
                        new Expression.Case(
                                Optional.empty(),
                                List.of(new Expression.When(isVisited, mark(trace, true), at())),
                                Optional.of(mark(trace, false)),
                                at()),
                        mark));
                conditions.add(new Expression.DistinctFrom(column(parent, mark), mark(trace, true), false, at()));
            });
            first.add(named(value(trace, null), trace.column()));
            next.add(named(value(trace, column(trace.column())), trace.column()));
        }
        Select traced = new Select(
                step.hints(),
                step.distinct(),
                step.distinctOn(),
                stepItems,
                step.value(),
                step.from(),
                conditions.stream().reduce((left, right) -> new Expression.And(List.of(left, right), at())),
                step.groupBy(),
                step.having(),
                step.windows(),
                step.qualify(),
                step.position());
        Query.QueryBody body = new Query.SetOperation(
                union.operator(),
                union.all(),
                over(first, union.left(), columns),
                over(
                        next,
                        traced,
                        Stream.concat(columns.stream(), table.traces().stream().map(Trace::column))
                                .toList()),
                union.position());
        return new Query.CommonTable(table.name(), List.of(), table.query().with(body), table.materialized(), at());
    }

    static QueryException misplaced(Query.CommonTable table) {
        return BindingRefusals.invalid(
                "SEARCH and CYCLE need a table of WITH RECURSIVE whose last SELECT lists its columns and names "
                        + table.name().text() + " in FROM",
                table.traces().get(0).position());
    }

    /** @param ofParent the value of the row before, or null for a first row */
    private Expression value(Trace trace, @Nullable Expression ofParent) {
        if (trace.kind() == Query.TraceKind.BREADTH) {
            Expression one = new Expression.NumberLiteral(BigDecimal.ONE, at());
            Expression depth = ofParent == null
                    ? new Expression.NumberLiteral(BigDecimal.ZERO, at())
                    : new Expression.Arithmetic(
                            Expression.ArithmeticOperator.PLUS, call("ELEMENT_AT", ofParent, one), one, at());
            return list(Stream.concat(Stream.of(depth), keys(trace)));
        }
        Expression own = list(Stream.of(list(keys(trace))));
        return ofParent == null
                ? own
                : new Expression.Arithmetic(Expression.ArithmeticOperator.CONCATENATE, ofParent, own, at());
    }

    private Expression mark(Trace trace, boolean isCycle) {
        return trace.marks().isEmpty()
                ? new Expression.BooleanLiteral(isCycle, at())
                : trace.marks().get(isCycle ? 0 : 1);
    }

    /** What a FROM calls the recursive table. */
    private Optional<Identifier> ownName(Relation from) {
        if (from instanceof Relation.Join join) {
            return ownName(join.left()).or(() -> ownName(join.right()));
        }
        return from instanceof Relation.TableReference named && FromSource.matches(table.name(), named.table())
                ? Optional.of(named.alias().orElse(named.table()))
                : Optional.empty();
    }

    private Select over(List<SelectItem> items, Query.QueryBody rows, List<Identifier> names) {
        return Select.of(items, new Relation.Derived(Query.of(rows), Optional.empty(), names, at()), Optional.empty());
    }

    private Stream<Expression> keys(Trace trace) {
        return trace.keys().stream().map(this::column);
    }

    private Expression list(Stream<Expression> elements) {
        return new Expression.ListLiteral(elements.toList(), at());
    }

    private Expression call(String function, Expression... arguments) {
        return Expression.FunctionCall.of(new Identifier(function, false, at()), List.of(arguments), at());
    }

    private Expression column(Identifier name) {
        return new Expression.PathExpression(name, List.of(), name.position());
    }

    private Expression column(Identifier owner, Identifier name) {
        return new Expression.PathExpression(owner, List.of(new Expression.NameStep(name, Position.NONE)), at());
    }

    private SelectItem named(Expression value, Identifier name) {
        return new Query.Output(value, Optional.of(name), at());
    }

    private Position at() {
        return table.position();
    }
}
