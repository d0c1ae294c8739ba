package io.partita.planner.writes.schema.older;

import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.writes.schema.change.ChangeContext;
import io.partita.planner.writes.schema.change.Journals;

/** Hands the journals that a change of tables meets to {@link DraftCompletion}. */
public final class JournalRecovery implements Journals {
    @Override
    public boolean tryEnd(ChangeContext context, SqlTable marked) {
        return new DraftCompletion(context).tryEnd(marked);
    }

    @Override
    public void endExpired(ChangeContext context, SqlTable table) {
        if (table.name().startsWith(SystemTable.JOURNAL)) {
            new DraftCompletion(context).takeOver(table);
        } else if (context.describe(table.rules().change().draft().journal()) == null) {
            new DraftCompletion(context).release(table);
        }
    }
}
