package io.partita.planner.binder.query;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundQuery.AllAttributes;
import io.partita.planner.binder.bound.BoundQuery.Columns;
import io.partita.planner.binder.bound.BoundQuery.CountOfItems;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.table.HintBinder;
import io.partita.planner.binder.table.IndexNames;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** SELECT from one table, or from one index as if it were a table. */
final class SingleTableBinder {
    private final Binding binding;
    private final Select select;
    private final TableReference from;
    private final SqlTable table;
    private final @Nullable IndexDefinition index;
    private final @Nullable BoundQuery view;
    private final TableScope scope;
    private final ExpressionBinder expressions;

    /** A SELECT from a table. */
    SingleTableBinder(Binding binding, Select select, TableReference from, SqlTable table) {
        this.binding = binding;
        this.select = select;
        this.from = from;
        this.table = table;
        this.index = from.index().map(name -> IndexNames.find(table, name)).orElse(null);
        this.view = null;
        this.scope = new TableScope(binding, table, from.alias().orElse(null));
        this.expressions = new ExpressionBinder(binding, scope);
    }

    /** A SELECT from a view of the items of a table. */
    SingleTableBinder(Binding binding, Select select, TableReference from, BoundView.OfItems view) {
        this.binding = binding;
        this.select = select;
        this.from = from;
        this.view = view.query();
        this.table = view.query().table();
        this.index = view.query().index() == null
                ? null
                : table.description().definition().index(view.query().index()).orElseThrow();
        this.scope = view.scope(binding, from.alias().orElse(null));
        this.expressions = new ExpressionBinder(binding, scope);
    }

    /**
     * Binds the SELECT.
     *
     * @param query the query that it is the body of
     */
    BoundQuery bind(Query query) {
        BoundHints hints = new HintBinder(binding, scope)
                .bind(binding.settled(select.hints()), view == null ? null : view.hints());
        checkConsistent(hints);
        List<Scalar> conjuncts = conjuncts();
        Selected selected = binding.names().inColumns(this::select);
        RowCountBinder counts = new RowCountBinder(binding);
        return new BoundQuery(
                table,
                index == null ? null : index.name(),
                conjuncts,
                selected.output(),
                order(query, selected),
                counts.bind(query.offset(), "OFFSET"),
                counts.bind(query.limit(), "LIMIT"),
                hints,
                selected.columns(),
                from.position());
    }

    private List<Scalar> conjuncts() {
        Scalar where = select.where().map(expressions::condition).orElse(null);
        PredicateSimplifier simplifier =
                PredicateSimplifier.ofKeys(table.description().definition().key(), key());
        if (view == null) {
            return simplifier.conjuncts(where);
        }
        List<Scalar> all = new ArrayList<>(view.conjuncts());
        if (where != null) {
            all.add(where);
        }
        return all.isEmpty() ? all : simplifier.conjuncts(new Scalar.Call(ScalarFunctions.AND, all));
    }

    private void checkConsistent(BoundHints hints) {
        if (index != null && index.isGlobal() && hints.rules().mustBeConsistent()) {
            throw BindingRefusals.invalid(
                    RefusalTexts.CONSISTENT_GLOBAL_INDEX,
                    select.hints().isEmpty()
                            ? from.position()
                            : select.hints().get(0).position());
        }
    }

    private KeySchema key() {
        return index == null ? table.description().definition().key() : index.key();
    }

    // ---- the items of the SELECT ----

    private record Selected(
            BoundQuery.Output output, List<ColumnDescription> columns, List<SelectListBinder.Item> items) {}

    private Selected select() {
        SelectListBinder list = new SelectListBinder(scope, expressions);
        if (select.value().isPresent()) {
            Expression value = select.value().get();
            return columns(list.bind(List.of(new Output(value, Optional.empty(), value.position()))));
        }
        if (list.isStar(select.items())) {
            if (scope.view() != null) {
                scope.view().scalars().forEach(column -> scope.used(column, Use.READ));
                return columns(SelectListBinder.all(scope.view()));
            }
            return new Selected(new AllAttributes(), SelectListBinder.known(table), List.of());
        }
        return isCount() ? count() : columns(list.bind(select.items()));
    }

    private Selected columns(List<SelectListBinder.Item> items) {
        List<Scalar> scalars = items.stream().map(SelectListBinder.Item::scalar).toList();
        return new Selected(
                new Columns(select.distinct() ? expressions.comparison().formed(scalars) : scalars, select.distinct()),
                items.stream().map(SelectListBinder.Item::column).toList(),
                items);
    }

    /** COUNT(*) alone, or COUNT(1), which counts rows too. */
    private boolean isCount() {
        return select.items().size() == 1
                && select.items().get(0) instanceof Output output
                && output.expression() instanceof FunctionCall call
                && SingleTableQuery.isCount(call);
    }

    private Selected count() {
        Output output = (Output) select.items().get(0);
        String label =
                expressions.alias(output).map(Identifier::text).orElseGet(() -> expressions.text(output.expression()));
        ColumnDescription column = new ColumnDescription(label, SqlType.BIGINT, null, null);
        return new Selected(new CountOfItems(), List.of(column), List.of());
    }

    // ---- ORDER BY ----

    private List<SortTerm> order(Query query, Selected selected) {
        List<SortTerm> order = expressions
                .comparison()
                .terms(
                        new OrderBinder(binding, scope, scope::knows, selected.items(), selected.columns())
                                .bind(query.orderBy()),
                        selected.output() instanceof Columns columns && columns.distinct());
        if (!order.isEmpty() && selected.output() instanceof CountOfItems) {
            throw BindingRefusals.invalid(
                    "ORDER BY has no meaning for the one row of COUNT(*)",
                    query.orderBy().get(0).position());
        }
        if (selected.output() instanceof Columns columns && columns.distinct()) {
            OrderBinder.checkOfDistinct(order, columns.scalars(), query);
        }
        return order;
    }
}
