package io.partita.planner.execute.write;

import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.execute.read.MeteredStore;
import io.partita.planner.execute.read.ReadContext;
import io.partita.planner.model.error.QueryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes that do not depend on each other many at a time. Between two chunks of them it looks whether the
 * execution is to go on; writes on one item happen in their order.
 */
final class WriteSender {
    /** The most writes, and about the most bytes, between two looks at the execution. */
    static final int CHUNK_WRITES = 500;

    static final long CHUNK_BYTES = 4L << 20;

    private final MeteredStore store;
    private final IndexBackpressure backpressure;

    WriteSender(ReadContext context) {
        this.store = new MeteredStore(context.store(), context.execution(), 0);
        this.backpressure = new IndexBackpressure(store, context);
    }

    /** Whether nothing is left of a statement that fails. */
    boolean undoesFailures() {
        return store.undoesFailures();
    }

    /**
     * Does one write.
     *
     * @param write null for one that has nothing to do
     * @throws QueryException if it fails
     */
    Written executeOne(@Nullable PendingWrite write) {
        PendingWrite pending = write;
        while (pending != null) {
            PendingWrite.Step step = pending.answered(backpressure.write(pending.request()));
            if (step.next() == null) {
                return step.written();
            }
            pending = step.next();
        }
        return Written.NOTHING;
    }

    /** What a write counts for in a chunk. */
    static long bytes(PendingWrite write) {
        if (write.request() instanceof WriteRequest.UpdateItem update) {
            long bytes = 0;
            for (Update.Action action : update.update().actions()) {
                if (action instanceof Update.SetTo set && set.value() instanceof Update.Constant constant) {
                    bytes += ItemSize.of(constant.value());
                }
            }
            return bytes;
        }
        return write.request() instanceof WriteRequest.Put put ? put.item().sizeBytes() : 0;
    }

    /** Where the chunk ends that begins at a position. */
    static int endOfChunk(List<? extends @Nullable PendingWrite> writes, int begin) {
        long bytes = 0;
        int end = begin;
        while (end < writes.size() && end - begin < CHUNK_WRITES && bytes < CHUNK_BYTES) {
            PendingWrite write = writes.get(end++);
            bytes += write == null ? 0 : bytes(write);
        }
        return end;
    }

    /**
     * Does any number of writes, chunk by chunk. If the execution has to stop, those that are left fail with that.
     *
     * @param writes null for one that has nothing to do
     * @return what became of each
     */
    List<WriteResult> execute(List<? extends @Nullable PendingWrite> writes) {
        List<WriteResult> results = new ArrayList<>(writes.size());
        while (results.size() < writes.size()) {
            int end = endOfChunk(writes, results.size());
            results.addAll(executeChunk(writes.subList(results.size(), end)));
        }
        return results;
    }

    /**
     * Does the writes of one chunk.
     *
     * @param writes null for one that has nothing to do
     * @return what became of each
     */
    List<WriteResult> executeChunk(List<? extends @Nullable PendingWrite> writes) {
        List<WriteResult> results = new ArrayList<>(writes.size());
        List<IndexedWrite> open = new ArrayList<>(writes.size());
        Map<PrimaryKey, WriteOptions> undecided = new HashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            PendingWrite write = writes.get(i);
            results.add(new WriteResult.Success(Written.NOTHING));
            if (write == null) {
                continue;
            } else if (mayOvertake(write.request(), undecided)) {
                complete(open, results);
                open.clear();
                undecided.clear();
            }
            open.add(new IndexedWrite(i, write));
            if (write.request() instanceof WriteRequest.UpdateItem update
                    && update.options().returnItemOnFailure()) {
                undecided.put(update.key(), update.options());
            }
        }
        complete(open, results);
        return results;
    }

    /** Whether an update may succeed at once, while an earlier one of its item needs a second request. */
    private static boolean mayOvertake(WriteRequest request, Map<PrimaryKey, WriteOptions> undecided) {
        WriteOptions earlier = request instanceof WriteRequest.UpdateItem update ? undecided.get(update.key()) : null;
        return earlier != null && !earlier.equals(request.options());
    }

    private void complete(List<IndexedWrite> writes, List<WriteResult> results) {
        List<IndexedWrite> open = writes;
        while (!open.isEmpty()) {
            open = advance(open, results);
        }
    }

    /** A write, and where its result belongs. */
    private record IndexedWrite(int index, PendingWrite write) {}

    /** Sends one request of each write, and returns those that are not over. */
    private List<IndexedWrite> advance(List<IndexedWrite> open, List<WriteResult> results) {
        List<WriteOutcome> outcomes;
        try {
            outcomes = backpressure.writeEach(
                    open.stream().map(place -> place.write().request()).toList());
        } catch (QueryException stopped) {
            open.forEach(place -> results.set(place.index(), new WriteResult.Failure(stopped)));
            return List.of();
        }
        List<IndexedWrite> left = new ArrayList<>();
        for (int i = 0; i < open.size(); i++) {
            int index = open.get(i).index();
            try {
                PendingWrite.Step step = open.get(i).write().answered(outcomes.get(i));
                results.set(index, new WriteResult.Success(step.written()));
                if (step.next() != null) {
                    left.add(new IndexedWrite(index, step.next()));
                }
            } catch (QueryException failure) {
                results.set(index, new WriteResult.Failure(failure));
            }
        }
        return left;
    }
}
