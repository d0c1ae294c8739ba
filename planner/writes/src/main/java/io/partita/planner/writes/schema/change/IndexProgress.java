package io.partita.planner.writes.schema.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.values.session.Execution;
import org.jspecify.annotations.Nullable;

/** Reports how far the store has built an index, while a call waits for it. It stops the call as the caller's limit does. */
final class IndexProgress extends CallLimit {
    private final CallLimit outer = CallLimit.current();
    private final ChangeContext context;
    private final String table;
    private final String index;
    private final Runnable meanwhile;
    private long lookedAt;

    IndexProgress(ChangeContext context, String table, String index, Runnable meanwhile) {
        this.meanwhile = meanwhile;
        this.context = context;
        this.table = table;
        this.index = index;
        this.lookedAt = context.nanoTime();
    }

    @Override
    public @Nullable RuntimeException reasonToStop(long waitedNanos) {
        return outer.reasonToStop(waitedNanos);
    }

    @Override
    public void billed(double readUnits, double writeUnits) {
        outer.billed(readUnits, writeUnits);
    }

    /** Amazon's sizes are hours old, so they show no progress. */
    @Override
    public void whileBuilding() {
        outer.apply(() -> {
            meanwhile.run();
            return table;
        });
        if (!context.catalog().isOnPartita() || context.nanoTime() - lookedAt < IndexWork.POLL.toNanos()) {
            return;
        }
        try {
            TableDescription now = outer.apply(() -> context.store().describeKeys(table));
            TableDescription.IndexDescription entries = now.indexes().get(index);
            long rows = entries == null ? 0 : entries.size().items();
            report(rows, Math.max(rows + 1, now.size().items()));
        } catch (StoreException unanswered) {
            // The index is built all the same, and the next look may succeed.
        }
        lookedAt = context.nanoTime();
    }

    /** Reports that the index has seen all rows of its table. */
    void finish(TableDescription built) {
        if (built.size().items() > 0) {
            report(built.size().items(), built.size().items());
        }
    }

    private void report(long rows, long total) {
        context.execution().report(new Execution.Progress("building " + index, rows, total));
    }
}
