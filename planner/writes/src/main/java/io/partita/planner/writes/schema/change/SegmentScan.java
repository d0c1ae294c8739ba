package io.partita.planner.writes.schema.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the held table or one of its indexes strongly, in two segments. Workers read and prepare the next pages, while the calling thread
 * uses the last one.
 *
 * @param index null for the table
 * @param preparation takes the key before a page, or null, and its items. It runs on any thread
 */
record SegmentScan<T>(
        ChangeContext context,
        ChangeLease lease,
        @Nullable String index,
        BiFunction<@Nullable Item, List<Item>, T> preparation) {
    private static final int SEGMENTS = 2;

    private record Prepared<T>(Page page, T result) {}

    /** Passes on the pages in the calling thread, until the visitor returns false. Returns whether it never has. */
    boolean allMatch(Predicate<T> visitor) {
        SqlTable table = lease.table();
        Deque<Reading<T>> readings = new ArrayDeque<>();
        try {
            IntStream.range(0, SEGMENTS).forEach(segment -> readings.add(begin(segment, null)));
            for (long rows = 0; !readings.isEmpty(); ) {
                context.execution().checkRunning();
                lease.keep();
                Reading<T> reading = readings.remove();
                Prepared<T> found = reading.result();
                Page page = found.page();
                context.execution().addRequest(page.consumed(), page.scannedCount(), page.count());
                context.checkBudget(table.name(), 1);
                if (page.lastKey() != null) {
                    readings.add(begin(reading.segment(), page.lastKey()));
                }
                if (!visitor.test(found.result())) {
                    return false;
                }
                rows += page.scannedCount();
                context.execution()
                        .report(new Execution.Progress(
                                "checking " + table.name(),
                                rows,
                                readings.isEmpty()
                                        ? rows
                                        : Math.max(
                                                rows + 1,
                                                table.description().size().items())));
            }
            return true;
        } finally {
            readings.forEach(reading -> reading.task().cancel(false));
        }
    }

    private record Reading<T>(int segment, FutureTask<Prepared<T>> task) {
        /** Reads the page itself if no worker has begun. */
        Prepared<T> result() {
            task.run();
            try {
                return task.get();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw QueryException.of(QueryErrorCode.CANCELLED, "the statement was interrupted", stopped);
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof RuntimeException failure
                        ? failure
                        : new IllegalStateException(failed);
            }
        }
    }

    private Reading<T> begin(int segment, @Nullable Item last) {
        ScanRequest request = new ScanRequest(
                lease.table().name(),
                index,
                segment,
                SEGMENTS,
                ReadOptions.DEFAULT
                        .withConsistent(true)
                        .withLimit(Capabilities.WRITES_PER_SYNC)
                        .startingAfter(last));
        CallLimit limit = CallLimit.current();
        FutureTask<Prepared<T>> task = new FutureTask<>(() -> {
            Page page = limit.apply(() -> context.store().scan(request));
            return new Prepared<>(page, preparation.apply(last, page.items()));
        });
        if (last != null && context.reads().workers().parallelism() > 1) {
            context.reads().workers().executor().execute(task);
        }
        return new Reading<>(segment, task);
    }
}
