package io.partita.planner.execute.write;

import io.partita.engine.api.item.Item;
import io.partita.planner.execute.access.TrialStore;
import io.partita.planner.execute.access.UndoingStore;
import io.partita.planner.execute.query.memory.HeapSize;
import io.partita.planner.execute.query.memory.MemoryBound;
import io.partita.planner.execute.query.memory.PackedItem;
import io.partita.planner.execute.query.read.ReadContext;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.ItemRow;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Execution.Warning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes that are sent in chunks while more of them are being found, and what they add up to. Unless the store
 * undoes failures, what was written before one stays.
 */
final class ChunkedWrites implements AutoCloseable {
    /** From how many items on a warning says that they were written one by one. */
    private static final int WORTH_A_WARNING = 1_000;

    private final ReadContext context;
    private final SqlTable table;
    private final String verb;
    private final WriteSender store;
    private final MemoryBound memory;
    private final List<PendingWrite> chunk = new ArrayList<>();
    /** The rows of the writes in the chunk. */
    private final List<Item> rows = new ArrayList<>();

    private final List<Item> images = new ArrayList<>();
    private long chunkBytes;
    private long written;

    /**
     * Writes of one statement.
     *
     * @param verb what is done to an item: {@code deleted}
     */
    ChunkedWrites(SqlTable table, ReadContext context, String verb) {
        this.table = table;
        this.context = context;
        this.verb = verb;
        this.store = new WriteSender(context);
        this.memory = new MemoryBound(
                context.execution(),
                "of the items that it writes",
                "write fewer items at a time, or leave out RETURNING");
    }

    /** What the statement holds until it has ended. */
    MemoryBound memory() {
        return memory;
    }

    /** Adds the write of a row if it has one, and sends a chunk if that fills it. */
    void add(Item row, Supplier<@Nullable PendingWrite> making) {
        PendingWrite write;
        try {
            write = making.get();
        } catch (QueryException failure) {
            if (isSkipped(row, failure)) {
                return;
            }
            throw ofRow(row, failure);
        }
        if (write == null) {
            return;
        }
        rows.add(row);
        chunk.add(write);
        chunkBytes += WriteSender.bytes(write);
        if (chunkBytes >= WriteSender.CHUNK_BYTES || chunk.size() == WriteSender.CHUNK_WRITES) {
            send();
        }
    }

    private boolean isSkipped(Item row, QueryException failure) {
        return failure.isOfRow() && context.store() instanceof TrialStore trial && trial.skips(row, failure);
    }

    /** Names the key in the failure of a row. That of a constraint names the values itself. */
    private QueryException ofRow(Item row, QueryException failure) {
        String key = WriteKeys.ofRow(table, row);
        String message = String.valueOf(failure.getMessage());
        return !failure.isOfRow()
                        || failure.constraint() != null
                        || failure.code() == QueryErrorCode.DUPLICATE_KEY
                        || key.isEmpty()
                ? failure
                : QueryException.of(
                                failure.code(),
                                message + " (at " + key + ")",
                                failure.position(),
                                Objects.requireNonNullElse(failure.getCause(), failure))
                        .inPostgresql(failure.postgresqlState());
    }

    /** Sends what is left. */
    Written finish() {
        send();
        if (written >= WORTH_A_WARNING
                && !context.execution().isInDraft()
                && !(context.store() instanceof UndoingStore)) {
            context.execution()
                    .warn(new Warning(
                            Warning.NOT_ATOMIC,
                            written + " items were " + verb + ", each by itself: others may have seen some of them "
                                    + verb + " and others not yet"));
        }
        return new Written(written, images);
    }

    /** Sends the writes that were added so far. */
    void send() {
        List<WriteResult> results = store.executeChunk(List.copyOf(chunk));
        chunk.clear();
        chunkBytes = 0;
        QueryException first = null;
        for (int i = 0; i < results.size(); i++) {
            if (!(results.get(i) instanceof WriteResult.Failure failed)) {
                written += results.get(i).written().items();
            } else if (!isSkipped(rows.get(i), failed.failure())
                    && failed.failure().outweighs(first)) {
                // Rows that are written in one transaction share its failure.
                first = Collections.frequency(results, failed) == 1
                        ? ofRow(rows.get(i), failed.failure())
                        : failed.failure();
            }
        }
        rows.clear();
        if (first != null) {
            throw first;
        } else if (context.execution().isInDraft()
                || (context.execution().writePace() != null && !store.undoesFailures())) {
            context.execution().report(new Execution.Progress("rows " + verb, written, 0));
        }
        // After the count, which must be complete if the images exceed the bound.
        results.stream().filter(WriteResult.Success.class::isInstance).forEach(result -> holdImages(result.written()));
    }

    private void holdImages(Written done) {
        for (Item image : done.images()) {
            Row kept = memory.compact(new ItemRow(image));
            memory.add(HeapSize.of(kept));
            images.add(PackedItem.of(kept));
        }
    }

    /**
     * A failure with what was written before it.
     *
     * @param again what executing the statement again means
     */
    QueryException halfWay(QueryException stop, String again) {
        if (written == 0 || store.undoesFailures()) {
            return stop;
        }
        QueryException failure = OutdatedPlans.afterWrites(stop);
        return failure.reworded(failure.getMessage() + " (" + written + (written == 1 ? " item was " : " items were ")
                + verb + " before; " + again + ")");
    }

    @Override
    public void close() {
        memory.release();
    }
}
