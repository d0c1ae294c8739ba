package io.partita.planner.bind.query;

import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.planner.bind.bound.BoundStatement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.view.BoundView;
import io.partita.planner.bind.view.ViewBinder;
import io.partita.planner.model.catalog.Named;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.View;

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
            return new BoundStatement.Queried(new SingleTableBinder(binding, select, from, table).bind(query));
        }
        return views.bind((View) named, from.position(), select.hints()) instanceof BoundView.OfItems view
                ? new BoundStatement.Queried(new SingleTableBinder(binding, select, from, view).bind(query))
                : new RelationBinder(binding).statement(query);
    }
}
