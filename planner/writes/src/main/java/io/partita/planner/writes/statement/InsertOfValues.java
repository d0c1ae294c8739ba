package io.partita.planner.writes.statement;

import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.writes.request.IdentityValues;
import io.partita.planner.writes.request.RowPut;
import io.partita.planner.writes.request.UpsertedRows;
import io.partita.planner.writes.send.OutdatedPlans;
import io.partita.planner.writes.send.PendingWrite;
import io.partita.planner.writes.send.WriteResult;
import io.partita.planner.writes.send.WriteSender;
import io.partita.planner.writes.send.Written;
import java.util.ArrayList;
import java.util.List;

/**
 * INSERT, UPSERT and REPLACE of several rows, in chunks of rows that are written independently of each other. A row
 * that cannot be an item fails the statement before anything is written. If a row fails in the store, the other rows of
 * its chunk are written all the same, those of later chunks are not tried, and the message has the rows that failed and
 * the exact count of those that were written.
 */
final class InsertOfValues {
    /** How many rows that failed a message lists. */
    private static final int LISTED_ROWS = 10;

    private final WritePlan.Put put;
    private final WriteSender store;
    private final RowPut writer;
    private final MemoryBound memory;
    private final List<Item> images = new ArrayList<>();
    private long written;

    InsertOfValues(WritePlan.Put put, ReadContext context, Sequences sequences) {
        this.put = put;
        this.memory = new MemoryBound(context.execution(), "of the items that it writes", "write fewer rows at a time");
        this.store = new WriteSender(context);
        this.writer = new RowPut(
                put,
                context.arguments(),
                new IdentityValues(sequences, context.execution(), put.items().size()));
    }

    Written execute() {
        try (UpsertedRows upserted = writer.noteRows(memory.execution())) {
            List<PendingWrite> rows = rows();
            writer.numbers().flush();
            Written all = write(rows);
            upserted.check();
            return all;
        } finally {
            memory.release();
        }
    }

    private Written write(List<PendingWrite> rows) {
        int begin = 0;
        while (begin < rows.size()) {
            int end = WriteSender.endOfChunk(rows, begin, WriteSender.CHUNK_WRITES);
            take(begin, store.executeChunk(rows.subList(begin, end)));
            begin = end;
        }
        return new Written(written, images);
    }

    private List<PendingWrite> rows() {
        List<PendingWrite> rows = new ArrayList<>(put.items().size());
        long bytes = 0;
        for (Scalar row : put.items()) {
            try {
                PendingWrite write = writer.prepare(row);
                bytes += WriteSender.bytes(write);
                // Every statement may hold one chunk.
                if (bytes > WriteSender.CHUNK_BYTES) {
                    memory.add(WriteSender.bytes(write));
                }
                rows.add(write);
            } catch (QueryException failure) {
                throw failed(List.of(rows.size()), put.items().size(), failure);
            }
        }
        return rows;
    }

    private void take(int begin, List<WriteResult> results) {
        List<Integer> failed = new ArrayList<>();
        QueryException first = null;
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof WriteResult.Success success) {
                written += success.written().items();
                images.addAll(success.written().images());
            } else if (results.get(i) instanceof WriteResult.Failure failure) {
                failed.add(begin + i);
                first = failure.failure().outweighs(first) ? failure.failure() : first;
            }
        }
        if (first != null) {
            boolean hasWritten = written > 0 && !store.undoesFailures();
            throw failed(failed, begin + results.size(), hasWritten ? OutdatedPlans.afterWrites(first) : first);
        }
    }

    /**
     * The failure of the statement.
     *
     * @param rows that failed, from 0
     * @param tried how many rows have been tried, those that failed included
     */
    private QueryException failed(List<Integer> rows, int tried, QueryException first) {
        StringBuilder text = new StringBuilder(String.valueOf(first.getMessage()));
        text.append(rows.size() == 1 ? " (row " : " (rows ").append(rows.get(0) + 1);
        for (int row : rows.subList(1, Math.min(rows.size(), LISTED_ROWS))) {
            text.append(", ").append(row + 1);
        }
        if (rows.size() > LISTED_ROWS) {
            text.append(" and ").append(rows.size() - LISTED_ROWS).append(" more");
        }
        text.append(" of ").append(put.items().size()).append("; ").append(done());
        if (tried < put.items().size()) {
            text.append(", and rows from ").append(tried + 1).append(" on were not tried");
        }
        return first.reworded(text.append(')').toString());
    }

    private String done() {
        return written == 0 || store.undoesFailures()
                ? "nothing was written"
                : written == 1 ? "1 row was written" : written + " rows were written";
    }
}
