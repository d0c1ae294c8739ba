package io.partita.planner;

import io.partita.planner.bind.view.following.FollowingViews;
import io.partita.planner.bind.write.DefaultBinder;
import io.partita.planner.execute.schema.StoredTexts;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.column.RowDefaults;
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
    public RowDefaults defaultsOf(SqlTable table) {
        return DefaultBinder.of(table, catalog, SessionOptions.DEFAULT);
    }

    @Override
    public UnaryOperator<View> following(
            Plan.ChangingTable change, boolean reportsRenaming, Consumer<Execution.Warning> warnings) {
        FollowingViews views = new FollowingViews(change, catalog);
        return view -> views.follow(view, reportsRenaming, warnings);
    }
}
