package io.partita.planner.writes.schema.change;

import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndex;
import java.util.List;

/** Gives a table the vector indexes that a change has planned. It comes after the change, so that a change that fails loses none. */
record VectorIndexWork(ChangeContext context) {

    /** An index may have followed a renamed column by itself. One that another client has added meanwhile stays. */
    void follow(TableDefinition before, TableDefinition after) {
        if (before.vectorIndexes().equals(after.vectorIndexes())) {
            return;
        }
        context.writers().release();
        String table = after.name();
        try {
            List<VectorIndex> present = new IndexWork(context, Fence.NONE)
                    .awaitIdle(table)
                    .definition()
                    .vectorIndexes();
            for (VectorIndex index : present) {
                if (before.vectorIndex(index.name()).isPresent()
                        && !after.vectorIndexes().contains(index)) {
                    context.store().updateTable(new TableUpdate.DropVectorIndex(table, index.name()));
                }
            }
            for (VectorIndex index : after.vectorIndexes()) {
                if (!present.contains(index) && !before.vectorIndexes().contains(index)) {
                    IndexProgress progress = new IndexProgress(context, table, index.name(), () -> {});
                    progress.finish(progress.apply(
                            () -> context.store().updateTable(new TableUpdate.AddVectorIndex(table, index))));
                }
            }
        } finally {
            context.catalog().invalidate(table);
        }
    }
}
