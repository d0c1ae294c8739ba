package io.partita.planner.statements;

import io.partita.engine.api.CallLimit;
import io.partita.planner.binder.ViewDefinitionBinder;
import io.partita.planner.binder.definition.RuleSpellings;
import io.partita.planner.binder.view.following.FollowingViews;
import io.partita.planner.binder.write.DefaultBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.table.RuleSpelling;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.schema.StoredTexts;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Binds the SQL text that a catalog keeps, when an execution asks for it. */
public record CatalogTexts(SqlCatalog catalog) implements StoredTexts {
    @Override
    public boolean uses(View view, Plan.ChangingTable change, String column) {
        return new FollowingViews(change, catalog, column).breaks(view);
    }

    @Override
    public View printed(View view) {
        try {
            return view.hasDocumentRules() ? ViewDefinitionBinder.printed(view, catalog) : view;
        } catch (QueryException unreadable) {
            CallLimit.current().check();
            return view;
        }
    }

    @Override
    public RuleSpelling spelling(SqlTable table, SessionOptions.Dialect dialect) {
        return new RuleSpellings(catalog, dialect).of(table);
    }

    @Override
    public RowDefaults defaultsOf(SqlTable table) {
        return DefaultBinder.of(table, catalog, SessionOptions.DEFAULT);
    }

    @Override
    public UnaryOperator<View> following(Plan.ChangingTable change, Consumer<Execution.Warning> warnings) {
        FollowingViews views = new FollowingViews(change, catalog);
        return view -> views.follow(view, warnings);
    }
}
