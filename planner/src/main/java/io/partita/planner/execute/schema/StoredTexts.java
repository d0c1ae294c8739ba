package io.partita.planner.execute.schema;

import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.column.RowDefaults;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Binds what the catalog keeps as SQL text, where only the execution finds that it needs it. */
public interface StoredTexts {
    /** The tables that a view reads now, for DROP TABLE … CASCADE and RESTRICT. */
    List<String> tablesOf(View view);

    /** The defaults of a table, for ON DELETE SET DEFAULT. */
    RowDefaults defaultsOf(SqlTable table);

    /** Gives each view as it must be after a change of a table, and reports what the user should know of that. */
    UnaryOperator<View> following(
            Plan.ChangingTable change, boolean reportsRenaming, Consumer<Execution.Warning> warnings);
}
