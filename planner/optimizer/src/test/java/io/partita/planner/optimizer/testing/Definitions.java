package io.partita.planner.optimizer.testing;

import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.optimizer.compile.StatementCompiler;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.SessionOptions;

/** Plans of definitions, which are not executed. */
public final class Definitions {
    private Definitions() {}

    public static Plan bind(SqlCatalog catalog, String text) {
        return new StatementCompiler(catalog)
                .compile(text, SessionOptions.DEFAULT)
                .plan();
    }
}
