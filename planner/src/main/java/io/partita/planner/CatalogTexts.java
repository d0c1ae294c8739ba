package io.partita.planner;

import io.partita.engine.api.CallLimit;
import io.partita.planner.bind.ViewDefinitionBinder;
import io.partita.planner.bind.definition.RuleSpellings;
import io.partita.planner.bind.view.following.FollowingViews;
import io.partita.planner.bind.write.DefaultBinder;
import io.partita.planner.execute.schema.StoredTexts;
import io.partita.planner.model.catalog.RuleSpelling;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.column.RowDefaults;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.SessionOptions;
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
