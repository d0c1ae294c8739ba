package io.partita.planner.writes.schema.change;

import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.session.Execution;
import java.time.Duration;

/** Finishes or takes back a change for a caller that has itself watched the lease expire. It waits for no owner. */
public final class ChangeRecovery {
    /** How long a change may go without a heartbeat on Partita's engine. */
    public static final Duration LEASE = ChangeLease.ON_PARTITA;

    private final ChangeContext context;

    public ChangeRecovery(TableHolds holds, Execution execution) {
        this.context = holds.context(execution);
    }

    public static boolean isAtWorkInProcess(PendingChange change) {
        return ChangeLease.isAtWorkInProcess(change.owner());
    }

    /** Ends the change of a table or the commit of a journal, unless its owner or its heartbeat is no longer the expired one. */
    public void end(String name, PendingChange expired) {
        SqlTable table = context.describe(name);
        PendingChange change = table == null ? null : table.rules().change();
        if (change == null || !change.owner().equals(expired.owner()) || change.renewed() != expired.renewed()) {
            return;
        }
        if (name.startsWith(SystemTable.JOURNAL) || change.draft() != null) {
            context.journals().endExpired(context, table);
        } else {
            new Settling(context).takeOver(table, name);
        }
    }
}
