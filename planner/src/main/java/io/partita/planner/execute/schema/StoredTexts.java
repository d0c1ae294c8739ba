package io.partita.planner.execute.schema;

import io.partita.planner.model.catalog.RuleSpelling;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.column.RowDefaults;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.SessionOptions;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Binds what the catalog keeps as SQL text, where only the execution finds that it needs it. */
public interface StoredTexts {
    /** Whether the query of a view uses a column of a table. A star does not count, because it follows the table. */
    boolean uses(View view, Plan.ChangingTable change, String column);

    /** The view with only the marks that its statement needs, or as it is if it cannot be read any more. */
    View printed(View view);

    /** Spells the stored expressions of a table for a statement in a dialect. */
    RuleSpelling spelling(SqlTable table, SessionOptions.Dialect dialect);

    /** The defaults of a table, for ON DELETE SET DEFAULT. */
    RowDefaults defaultsOf(SqlTable table);

    /** Gives each view as it must be after a change of a table, and reports what the user should know of that. */
    UnaryOperator<View> following(Plan.ChangingTable change, Consumer<Execution.Warning> warnings);
}
