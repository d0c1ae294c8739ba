package io.partita.planner.queries.read.context;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs a short query without a snapshot. It collects the rows, and hands them on only after the store has confirmed that they are of one state.
 * That also holds for an error, because a mix of states can cause one. For one thread.
 */
public final class OptimisticRun<T> implements Cursor<T> {
    /** A larger result is read from a snapshot, at the pace of its reader. */
    private static final long MOST_BYTES = 1L << 20;

    private final Queue<T> rows = new ArrayDeque<>();
    private @Nullable QueryException failure;
    private boolean wasOpened;

    private OptimisticRun() {}

    /**
     * The confirmed rows, or null if the caller has to read in the state of its context.
     *
     * @param opening called once for each attempt
     * @param bytes of a row on the heap
     */
    public static <T> @Nullable Cursor<T> of(
            ReadContext context, Function<ReadContext, Cursor<T>> opening, ToLongFunction<T> bytes) {
        if (!context.state().isOptimistic()) {
            return null;
        }
        Execution execution = context.execution();
        Runnable discard = execution.beginTrial();
        OptimisticRun<T> confirmed;
        try {
            confirmed = execution.apply(() -> context.state().readOptimistically(attempt -> {
                discard.run();
                OptimisticRun<T> run = new OptimisticRun<>();
                return run.collect(context.inAttempt(attempt), opening, bytes) ? run : null;
            }));
        } catch (StoreException unconfirmed) {
            throw QueryException.of(unconfirmed);
        } finally {
            execution.endTrial();
        }
        if (confirmed == null) {
            discard.run();
        } else if (confirmed.failure != null && (!confirmed.wasOpened || context.isOfWrite())) {
            // A write must not begin with the rows before the failure.
            throw confirmed.failure;
        }
        return confirmed;
    }

    /** Returns false if the query is too large, or must not be repeated. */
    private boolean collect(ReadContext context, Function<ReadContext, Cursor<T>> opening, ToLongFunction<T> bytes) {
        long room = Math.min(MOST_BYTES, context.options().maxIntermediateBytes());
        try (Cursor<T> cursor = opening.apply(context)) {
            wasOpened = true;
            for (T row = cursor.next(); row != null; row = cursor.next()) {
                rows.add(row);
                room -= bytes.applyAsLong(row);
                if (room < 0) {
                    return false;
                }
            }
            return true;
        } catch (QueryException stopped) {
            context.execution().checkRunning();
            if (stopped.getCause() instanceof StoreException refusal && refusal.code() != ErrorCode.VALIDATION) {
                throw stopped;
            }
            failure = stopped;
            return stopped.code() != QueryErrorCode.CANCELLED;
        }
    }

    @Override
    public @Nullable T next() {
        if (rows.isEmpty() && failure != null) {
            throw failure;
        }
        return rows.poll();
    }

    @Override
    public void close() {
        rows.clear();
    }
}
