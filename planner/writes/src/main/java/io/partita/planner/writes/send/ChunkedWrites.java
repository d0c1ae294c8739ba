package io.partita.planner.writes.send;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReturnValues;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.TrialStore;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.memory.PackedItem;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes that are sent in chunks while more of them are being found, and what they add up to. Unless the store
 * undoes failures, what was written before one stays.
 */
public final class ChunkedWrites implements AutoCloseable {

    /** The part of a statement's memory that the bytes of waiting rows may have. Their objects take several times as much. */
    private static final int WAITING_SHARE = 4;

    private final ReadContext context;
    private final SqlTable table;
    private final String verb;
    private final WriteSender store;
    private final MemoryBound memory;
    private final List<Found> chunk = new ArrayList<>();

    /** Takes the place of the chunk in a draft, which undoes a failed statement; else null. */
    private final @Nullable WriteBehind<Found> behind;

    private final List<Item> images = new ArrayList<>();
    private long chunkBytes;
    private long written;

    /** How many rows may wait before the first is sent; -1 until the first chunk is full, and 0 once it is sent. */
    private int fittingRows = -1;

    private record Found(Item row, PendingWrite write) {}

    /**
     * Writes of one statement.
     *
     * @param verb what is done to an item: {@code deleted}
     */
    public ChunkedWrites(SqlTable table, ReadContext context, String verb) {
        this.table = table;
        this.context = context;
        this.verb = verb;
        this.store = new WriteSender(context);
        this.memory = new MemoryBound(
                context.execution(),
                "of the items that it writes",
                "write fewer items at a time, or leave out RETURNING");
        // The action of a foreign key may evaluate defaults, which belong to the statement's thread.
        Executor writer = table.rules().isReferred(table.name())
                ? Runnable::run
                : context.workers().executor();
        this.behind = context.execution().isInDraft() && !(context.store() instanceof TrialStore)
                ? new WriteBehind<>(writer, Capabilities.WRITES_PER_SYNC, this::begin)
                : null;
    }

    /** What the statement holds until it has ended. */
    public MemoryBound memory() {
        return memory;
    }

    /** Adds the write of a row if it has one, and sends a chunk if that fills it. */
    public void add(Item row, Supplier<@Nullable PendingWrite> making) {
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
        if (behind != null) {
            // The size of an image is not known before it comes.
            boolean returnsImage = write.request().options().returnValues() != ReturnValues.NONE;
            behind.add(
                    new Found(row, write),
                    Math.max(bytes(row, write), returnsImage ? WriteSender.CHUNK_BYTES / WriteSender.CHUNK_WRITES : 0));
            return;
        }
        chunk.add(new Found(row, write));
        chunkBytes += fittingRows > 0 ? bytes(row, write) : WriteSender.bytes(write);
        if ((chunkBytes >= WriteSender.CHUNK_BYTES || chunk.size() >= WriteSender.CHUNK_WRITES) && !waitsForMore()) {
            send();
        }
    }

    private static long bytes(Item row, PendingWrite write) {
        return Math.max(row.sizeBytes(), WriteSender.bytes(write));
    }

    /** Finding rows costs a fraction of locking and keeping them, so a statement first sees whether they fit its transaction. */
    private boolean waitsForMore() {
        if (fittingRows < 0) {
            fittingRows = context.execution().fittingRows();
        }
        if (fittingRows > 0 && chunk.size() > fittingRows) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_TOO_LARGE,
                    "the statement writes more than the " + fittingRows
                            + " rows that fit its transaction; write fewer rows at a time");
        }
        return fittingRows > 0 && chunkBytes < context.execution().options().maxIntermediateBytes() / WAITING_SHARE;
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
    public Written finish() {
        send();

        return new Written(written, images);
    }

    /** Sends the writes that were added so far. */
    public void send() {
        if (behind != null) {
            behind.flush();
            return;
        }
        List<Found> rows = List.copyOf(chunk);
        List<PendingWrite> writes = writes(rows);
        chunk.clear();
        chunkBytes = 0;
        fittingRows = 0;
        for (int begin = 0; begin < rows.size(); ) {
            int end = WriteSender.endOfChunk(writes, begin, WriteSender.CHUNK_WRITES);
            count(rows.subList(begin, end), store.executeChunk(writes.subList(begin, end)));
            begin = end;
        }
    }

    private static List<PendingWrite> writes(List<Found> rows) {
        return rows.stream().map(Found::write).toList();
    }

    private Runnable begin(List<Found> rows) {
        Supplier<List<WriteResult>> results = store.beginChunk(writes(rows));
        return () -> count(rows, results.get());
    }

    private void count(List<Found> rows, List<WriteResult> results) {
        QueryException first = null;
        for (int i = 0; i < results.size(); i++) {
            if (!(results.get(i) instanceof WriteResult.Failure failed)) {
                written += results.get(i).written().items();
            } else if (!isSkipped(rows.get(i).row(), failed.failure())
                    && failed.failure().outweighs(first)) {
                // Rows that are written in one transaction share its failure.
                first = Collections.frequency(results, failed) == 1
                        ? ofRow(rows.get(i).row(), failed.failure())
                        : failed.failure();
            }
        }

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
    public QueryException halfWay(QueryException stop, String again) {
        if (written == 0 || store.undoesFailures()) {
            return stop;
        }
        QueryException failure = OutdatedPlans.afterWrites(stop);
        return failure.reworded(failure.getMessage() + " (" + written + (written == 1 ? " item was " : " items were ")
                + verb + " before; " + again + ")");
    }

    @Override
    public void close() {
        if (behind != null) {
            behind.close();
        }
        memory.release();
    }
}
