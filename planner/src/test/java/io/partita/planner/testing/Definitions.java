package io.partita.planner.testing;

import io.partita.planner.compile.StatementCompiler;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.SessionOptions;

/** Plans of definitions, which are not executed. */
public final class Definitions {
    private Definitions() {}

    public static Plan bind(SqlCatalog catalog, String text) {
        return new StatementCompiler(catalog)
                .compile(text, SessionOptions.DEFAULT)
                .plan();
    }
}
