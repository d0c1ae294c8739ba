package io.partita.planner.execute.schema.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads an index in two segments at once, and compares each entry with its neighbour. Entries with NULL in a column are left out. */
record IndexScan(ChangeContext context, ChangeLease lease, IndexDefinition index) {
    private static final int SEGMENTS = 2;

    /** Packing at most doubles a value, so a key up to this size fits a guard. */
    private static final int SHORT_BYTES = 400;

    /**
     * What a page has.
     *
     * @param firsts the first entry of each key
     * @param seconds for each key that has several entries, one of the later ones
     */
    record Neighbours(Page page, List<Item> firsts, List<Item> seconds, boolean hasLongKey) {}

    /** Passes on the pages in the calling thread, until the visitor returns false. Returns whether it never has. */
    boolean allMatch(Predicate<Neighbours> visitor) {
        SqlTable table = lease.table();
        Deque<Reading> readings = new ArrayDeque<>();
        try {
            IntStream.range(0, SEGMENTS).forEach(segment -> readings.add(begin(segment, null)));
            for (long rows = 0; !readings.isEmpty(); ) {
                context.execution().checkRunning();
                lease.keep();
                Reading reading = readings.remove();
                Neighbours found = reading.result();
                Page page = found.page();
                context.execution().addRequest(page.consumed(), page.scannedCount(), page.count());
                context.checkBudget(table.name(), 1);
                if (page.lastKey() != null) {
                    readings.add(begin(reading.segment(), page.lastKey()));
                }
                if (!visitor.test(found)) {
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

    private record Reading(int segment, FutureTask<Neighbours> task) {
        /** Reads the page itself if no worker has begun. */
        Neighbours result() {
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

    private Reading begin(int segment, @Nullable Item last) {
        ScanRequest request = new ScanRequest(
                lease.table().name(),
                index.name(),
                segment,
                SEGMENTS,
                ReadOptions.DEFAULT.withConsistent(true).startingAfter(last));
        CallLimit limit = CallLimit.current();
        FutureTask<Neighbours> task = new FutureTask<>(
                () -> compare(last, limit.apply(() -> context.store().scan(request))));
        if (last != null && context.reads().workers().parallelism() > 1) {
            context.reads().workers().executor().execute(task);
        }
        return new Reading(segment, task);
    }

    private Neighbours compare(@Nullable Item last, Page page) {
        List<Item> firsts = new ArrayList<>();
        List<Item> seconds = new ArrayList<>();
        List<KeySchema.KeyAttribute> attributes = index.key().attributes();
        @Nullable
        AttributeValue[] before = attributes.stream()
                .map(each -> last == null ? null : last.get(each.name()))
                .toArray(AttributeValue[]::new);
        boolean wasNew = true;
        boolean hasLongKey = false;
        for (Item entry : page.items()) {
            boolean isNew = false;
            int bytes = 0;
            for (int i = 0; i < before.length; i++) {
                AttributeValue value = entry.get(attributes.get(i).name());
                isNew |= !value.equals(before[i]);
                before[i] = value;
                bytes += entry.sizeBytes() > SHORT_BYTES ? ItemSize.of(value) : 0;
            }
            if (isNew || wasNew) {
                (isNew ? firsts : seconds).add(entry);
            }
            wasNew = isNew;
            hasLongKey |= bytes > SHORT_BYTES;
        }
        return new Neighbours(page, firsts, seconds, hasLongKey);
    }
}
