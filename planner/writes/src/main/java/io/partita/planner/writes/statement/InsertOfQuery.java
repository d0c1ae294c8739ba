package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Conflict;
import io.partita.planner.queries.HiddenAttributes;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.request.IdentityValues;
import io.partita.planner.writes.request.RowPut;
import io.partita.planner.writes.request.UpsertedRows;
import io.partita.planner.writes.send.ChunkedWrites;
import io.partita.planner.writes.send.Written;

/**
 * INSERT, UPSERT and REPLACE of the rows of a query, in chunks, while the query goes on; after it, if the scan policy may
 * stop it. If it fails half-way, the message has the exact count of what was written.
 */
final class InsertOfQuery {
    private final WritePlan.PutEach put;
    private final ReadContext context;
    private final RowPut writer;

    InsertOfQuery(WritePlan.PutEach put, ReadContext context, Sequences sequences) {
        this.put = put;
        this.context = context;
        this.writer = new RowPut(put.put(), context.arguments(), new IdentityValues(sequences, context.execution(), 1));
    }

    Written execute(RowSource rows) {
        try (ChunkedWrites chunks = new ChunkedWrites(put.table(), context, "written");
                UpsertedRows upserted = writer.noteRows(context.execution())) {
            try {
                if (put.allFirst() || context.scans().mayBeStopped()) {
                    CollectedRows.forEach(rows::next, chunks.memory(), row -> write(row, chunks));
                } else {
                    for (AttributeValue row = rows.next(); row != null; row = rows.next()) {
                        write(row, chunks);
                    }
                }
                HiddenAttributes.requireNone(context.execution());
                writer.numbers().flush();
                Written all = chunks.finish();
                upserted.check();
                return all;
            } catch (QueryException failure) {
                throw chunks.halfWay(
                        failure,
                        put.put().conflict() == Conflict.FAIL
                                ? "with ON CONFLICT DO NOTHING, it goes on with the others"
                                : "executed again, it meets them again");
            }
        }
    }

    private void write(AttributeValue row, ChunkedWrites chunks) {
        chunks.add(
                row instanceof AttributeValue.MapValue ? CollectedRows.item(row) : Item.EMPTY,
                () -> writer.prepare(row));
    }
}
