package io.partita.planner.writes.schema;

import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.table.RuleSpelling;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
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
