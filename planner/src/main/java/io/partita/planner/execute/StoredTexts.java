package io.partita.planner.execute;

import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.column.RowDefaults;
import java.util.List;

/** Binds what the catalog keeps as SQL text, where only the execution finds that it needs it. */
public interface StoredTexts {
    /** The tables that a view reads now, for DROP TABLE … CASCADE and RESTRICT. */
    List<String> tablesOf(View view);

    /** The defaults of a table, for ON DELETE SET DEFAULT. */
    RowDefaults defaultsOf(SqlTable table);
}
