package io.partita.planner.writes.send;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.read.context.MeteredStore;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes that do not depend on each other many at a time. Between two chunks of them it looks whether the
 * execution is to go on; writes on one item happen in their order.
 */
public final class WriteSender {
    /** The most writes, and about the most bytes, between two looks at the execution. */
    public static final int CHUNK_WRITES = 500;

    public static final long CHUNK_BYTES = 4L << 20;

    /** A write may need this many requests without a rival: to see the item, and to write what follows from it. */
    private static final int UNCONTENDED_ROUNDS = 3;

    private final ReadContext context;
    private final MeteredStore store;
    private final HeldBackWrites heldBack;

    /** Once the store has refused the plan, later writes wait for a new one, and so keep their order. */
    private @Nullable WriteResult outdated;

    public WriteSender(ReadContext context) {
        this.context = context;
        this.store = new MeteredStore(context.store(), context.execution(), 0);
        this.heldBack = new HeldBackWrites(store, context);
    }

    /** Whether nothing is left of a statement that fails. */
    public boolean undoesFailures() {
        return store.undoesFailures();
    }

    /**
     * Does one write.
     *
     * @param write null for one that has nothing to do
     * @throws QueryException if it fails
     */
    public Written executeOne(@Nullable PendingWrite write) {
        PendingWrite pending = write;
        Contention contention = null;
        for (int round = 0; pending != null; round++) {
            contention = awaitTurn(round, contention, pending);
            PendingWrite.Step step = pending.answered(heldBack.write(pending.request()));
            if (step.next() == null) {
                return step.written();
            }
            pending = step.next();
        }
        return Written.NOTHING;
    }

    /** What a write counts for in a chunk. */
    public static long bytes(PendingWrite write) {
        return write.request().writtenBytes();
    }

    /** Where the chunk ends that begins at a position. */
    public static int endOfChunk(List<? extends @Nullable PendingWrite> writes, int begin, int most) {
        long bytes = 0;
        int end = begin;
        while (end < writes.size() && end - begin < most && bytes < CHUNK_BYTES) {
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
    public List<WriteResult> execute(List<? extends @Nullable PendingWrite> writes) {
        List<WriteResult> results = new ArrayList<>(writes.size());
        // Only puts show how large their rows are, so only they may fill a whole sync.
        int most = (context.store().capabilities().hasItemsInProcess()
                                || context.execution().isInDraft())
                        && writes.stream()
                                .allMatch(write -> write == null || write.request() instanceof WriteRequest.Put)
                ? Capabilities.WRITES_PER_SYNC
                : CHUNK_WRITES;
        while (results.size() < writes.size()) {
            int end = endOfChunk(writes, results.size(), most);
            List<WriteResult> chunk = outdated == null
                    ? executeChunk(writes.subList(results.size(), end))
                    : Collections.nCopies(end - results.size(), outdated);
            for (WriteResult result : chunk) {
                if (result instanceof WriteResult.Failure failed && OutdatedPlans.isRefusal(failed.failure())) {
                    outdated = result;
                }
            }
            results.addAll(chunk);
        }
        return results;
    }

    /**
     * Does the writes of one chunk.
     *
     * @param writes null for one that has nothing to do
     * @return what became of each
     */
    public List<WriteResult> executeChunk(List<? extends @Nullable PendingWrite> writes) {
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

    /**
     * Sends the first request of each write, on any thread. No two of the writes may update the same item.
     *
     * @return completes them as {@link #executeChunk} does, on the statement's thread
     */
    Supplier<List<WriteResult>> beginChunk(List<PendingWrite> writes) {
        List<IndexedWrite> open = IntStream.range(0, writes.size())
                .mapToObj(i -> new IndexedWrite(i, writes.get(i)))
                .toList();
        List<WriteOutcome> outcomes = send(open);
        return () -> {
            List<WriteResult> results = Arrays.asList(new WriteResult[open.size()]);
            complete(advance(open, outcomes, results), results);
            return results;
        };
    }

    /** Whether an update may succeed at once, while an earlier one of its item needs a second request. */
    private static boolean mayOvertake(WriteRequest request, Map<PrimaryKey, WriteOptions> undecided) {
        WriteOptions earlier = request instanceof WriteRequest.UpdateItem update ? undecided.get(update.key()) : null;
        return earlier != null && !earlier.equals(request.options());
    }

    private void complete(List<IndexedWrite> writes, List<WriteResult> results) {
        List<IndexedWrite> open = writes;
        Contention contention = null;
        try {
            for (int round = 0; !open.isEmpty(); round++) {
                contention = awaitTurn(round, contention, open.get(0).write());
                open = advance(open, send(open), results);
            }
        } catch (QueryException stopped) {
            open.forEach(place -> results.set(place.index(), new WriteResult.Failure(stopped)));
        }
    }

    /**
     * Pauses if other writers keep changing the item of a write.
     *
     * @param contention the result of the call for the round before
     * @throws QueryException TRANSACTION_CONFLICT after the lock time-out
     */
    private @Nullable Contention awaitTurn(int round, @Nullable Contention contention, PendingWrite write) {
        if (round < UNCONTENDED_ROUNDS) {
            return null;
        }
        Contention begun =
                contention == null ? new Contention(context.workers().pause(), context.execution()) : contention;
        if (!begun.pause()) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_CONFLICT,
                    "other writers changed an item of \"" + write.request().table() + "\" before each of " + round
                            + " attempts to write it; try again, or raise lockTimeout");
        }
        return begun;
    }

    /** A write, and where its result belongs. */
    private record IndexedWrite(int index, PendingWrite write) {}

    private List<WriteOutcome> send(List<IndexedWrite> open) {
        return heldBack.writeEach(
                open.stream().map(place -> place.write().request()).toList());
    }

    /** Gives each write its outcome, and returns those that are not over. */
    private List<IndexedWrite> advance(
            List<IndexedWrite> open, List<WriteOutcome> outcomes, List<WriteResult> results) {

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
