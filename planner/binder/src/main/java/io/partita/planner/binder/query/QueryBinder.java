package io.partita.planner.binder.query;

import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;

/** Queries: which of them are executed, and by which binder. */
public final class QueryBinder {
    private final Binding binding;

    public QueryBinder(Binding binding) {
        this.binding = binding;
    }

    public BoundStatement bind(Query query) {
        if (!SingleTableQuery.is(query)) {
            return new RelationBinder(binding).statement(query);
        }
        if (query.body() instanceof Query.Values values) {
            return new ConstantQueryBinder(binding).values(query, values);
        } else if (query.body() instanceof Query.Nested nested) {
            return bind(nested.query());
        }
        Select select = (Select) query.body();

        return select.from().isEmpty()
                ? new ConstantQueryBinder(binding).select(query, select)
                : select(query, select, (TableReference) select.from().get());
    }

    private BoundStatement select(Query query, Select select, TableReference from) {
        ViewBinder views = new ViewBinder(binding, ViewQueryBinder::bind);
        Named named = views.find(from);
        if (named instanceof SqlTable table) {
            return ofItems(query, new SingleTableBinder(binding, select, from, table));
        }
        return views.bind((View) named, from, select.hints()) instanceof BoundView.OfItems view
                ? ofItems(query, new SingleTableBinder(binding, select, from, view))
                : new RelationBinder(binding).statement(query);
    }

    /** Items are sorted before their outputs are computed, so an output that is drawn and sorted by takes the longer road. */
    private BoundStatement ofItems(Query query, SingleTableBinder binder) {
        BoundQuery bound = binder.bind(query);
        if (binding.has(Meaning.POSTGRESQL_TIMES)
                && ((Select) query.body()).distinct()
                && bound.columns().stream().anyMatch(column -> column.type() == SqlType.INTERVAL)) {
            return new RelationBinder(binding).statement(query);
        }
        return bound.output() instanceof BoundQuery.Columns columns
                        && bound.order().stream().anyMatch(term -> term.value().isVolatile())
                        && columns.scalars().stream().anyMatch(Scalar::isVolatile)
                ? new RelationBinder(binding).statement(query)
                : new BoundStatement.Queried(bound);
    }
}
