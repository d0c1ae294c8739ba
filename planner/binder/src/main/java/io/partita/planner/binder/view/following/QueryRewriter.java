package io.partita.planner.binder.view.following;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.view.following.TracedColumn.State;
import io.partita.planner.binder.view.following.TracedScope.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a query, and finds its columns. Those that it lists keep their labels; those of {@code *} follow their table.
 *
 * @param commonTables those that are visible, the innermost first
 */
record QueryRewriter(FollowingViews views, ViewSketch sketch, List<Source> commonTables) {
    List<TracedColumn> rewrite(Query query, @Nullable TracedScope outer) {
        QueryRewriter inner = this;
        for (Query.CommonTable table : query.with()) {
            QueryRewriter ofTable = query.recursive() && table.query().body() instanceof Query.SetOperation union
                    ? inner.with(table, inner.rewrite(table.query().with(union.left()), outer))
                    : inner;
            inner = inner.with(table, ofTable.rewrite(table.query(), outer));
        }
        ExpressionRewriter expressions = new ExpressionRewriter(sketch, inner, new TracedScope(outer), List.of());
        List<TracedColumn> columns = inner.body(query.body(), expressions);
        if (!(query.body() instanceof Query.Select)) {
            expressions.scope().add(new Source(new Identifier("", true, query.position()), columns, false));
        }
        query.orderBy().forEach(item -> expressions.seeing(columns).rewriteTerm(item.expression()));
        return columns;
    }

    private QueryRewriter with(Query.CommonTable table, List<TracedColumn> columns) {
        Source source = new Source(
                table.name(), sketch.named(columns, table.columns().stream().map(Identifier::text)), false);
        return new QueryRewriter(
                views,
                sketch,
                Stream.concat(Stream.of(source), commonTables.stream()).toList());
    }

    private List<TracedColumn> body(Query.QueryBody body, ExpressionRewriter expressions) {
        if (body instanceof Query.Select select) {
            return select(select, expressions);
        } else if (body instanceof Query.Nested nested) {
            return rewrite(nested.query(), expressions.scope().outer());
        } else if (body instanceof Query.SetOperation operation) {
            return combine(operation, expressions.scope().outer());
        }
        ((Query.Values) body).rows().forEach(expressions::rewrite);
        return List.of();
    }

    /** Tables of periods gain or lose a column one after the other. Their union fails meanwhile, and must pair the same names afterwards. */
    private List<TracedColumn> combine(Query.SetOperation operation, @Nullable TracedScope outer) {
        List<TracedColumn> left = rewrite(Query.of(operation.left()), outer);
        List<TracedColumn> right = rewrite(Query.of(operation.right()), outer);
        List<TracedColumn> both = Stream.concat(left.stream(), right.stream()).toList();
        if (!operation.all() || operation.operator() != Query.SetOperator.UNION) {
            both.forEach(sketch::use);
        }
        List<String> leftLabels = TracedColumn.labels(left, State.AFTER);
        List<String> rightLabels = TracedColumn.labels(right, State.AFTER);
        if (leftLabels.size() == rightLabels.size()
                && (!leftLabels.equals(rightLabels) || both.stream().anyMatch(TracedColumn::isMoved))) {
            sketch.useByPlace(both);
        }
        return left;
    }

    private List<TracedColumn> select(Query.Select select, ExpressionRewriter expressions) {
        select.from().ifPresent(new FromRewriter(expressions)::rewrite);
        select.where().ifPresent(expressions::rewrite);
        select.having().ifPresent(expressions::rewrite);
        for (Query.NamedWindow named : select.windows()) {
            named.window().partitionBy().forEach(expressions::rewrite);
            named.window().orderBy().forEach(item -> expressions.rewrite(item.expression()));
        }
        List<TracedColumn> columns = outputs(select, expressions);
        ExpressionRewriter withOutputs = expressions.seeing(columns);
        select.groupBy().forEach(item -> group(item, withOutputs));
        select.distinctOn().forEach(withOutputs::rewriteTerm);
        select.qualify().ifPresent(withOutputs::rewrite);
        if (select.distinct()) {
            columns.forEach(sketch::use);
        }
        return columns;
    }

    private List<TracedColumn> outputs(Query.Select select, ExpressionRewriter expressions) {
        List<TracedColumn> columns = new ArrayList<>();
        select.value().ifPresent(value -> {
            columns.add(expressions.rewriteOutput(new Query.Output(value, Optional.empty(), value.position())));
            // SELECT VALUE takes no alias that could keep its label.
            sketch.needsPinning |= sketch.edits.touch(value.position());
        });
        for (Query.SelectItem item : select.items()) {
            if (item instanceof Query.AllColumns star) {
                List<TracedColumn> starred = expressions.scope().star(star.qualifier());
                columns.addAll(starred);
                if (views.listsStars()) {
                    Optional.ofNullable(expressions.scope().stars().text(star.qualifier(), sketch.dialect))
                            .ifPresent(text -> sketch.edits.replace(star.position(), text));
                }
                star.qualifier()
                        .filter(map -> starred.isEmpty())
                        .ifPresent(map ->
                                expressions.rewrite(new Expression.PathExpression(map, List.of(), map.position())));
            } else if (item instanceof Query.Output members
                    && NestedForm.of(members.expression()) == NestedForm.MEMBER_COLUMNS) {
                expressions.rewrite(members.expression());
            } else {
                columns.add(expressions.rewriteOutput((Query.Output) item));
            }
        }
        return columns;
    }

    private void group(Query.GroupItem item, ExpressionRewriter expressions) {
        if (item instanceof Query.GroupKeys keys) {
            keys.keys().forEach(expressions::rewrite);
        } else if (item instanceof Query.Rollup rollup) {
            rollup.elements().forEach(expressions::rewrite);
        } else if (item instanceof Query.GroupingSets sets) {
            sets.sets().forEach(set -> group(set, expressions));
        } else if (item instanceof Query.NamedKey named) {
            expressions.rewrite(named.key());
            // The name hides a column in some clauses only.
            sketch.needsPinning = true;
        } else if (item instanceof Query.GroupAs) {
            expressions.scope().columns().stream()
                    .filter(column -> !column.isAdded())
                    .forEach(sketch::useByName);
        } else if (item instanceof Query.AllKeys) {
            expressions.outputs().forEach(sketch::use);
        }
    }
}
