package io.partita.engine.partitions.routing;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.routing.units.CapacityUnits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page that is put together from what each of some partitions adds to it. */
final class PageAssembly {
    private final ReadTarget target;
    private final boolean consistent;
    private final PageRequest.Evaluation evaluation;
    private final List<Item> items = new ArrayList<>();
    private int entriesLeft;
    private final long mostBytes;
    private long bytes;
    /** Of the first results of a reducer; they are measured only if another partition follows. */
    private long resultBytes;

    private int measured;
    private int count;
    private int scannedCount;
    private double fetchUnits;
    private @Nullable Item lastKey;

    /** @param skipsNulls whether the ranges may have entries with NULL in their key, which the page must not show */
    PageAssembly(ReadTarget target, ReadOptions options, boolean skipsNulls) {
        this.target = target;
        this.consistent = options.consistent();
        Reduction reduction = options.countOnly() ? null : options.reduction();
        this.mostBytes = PageRequest.Bounds.PAGE_BYTES * (reduction == null ? 1 : reduction.megabytes());
        this.evaluation = new PageRequest.Evaluation(
                options.filter(),
                options.projection(),
                options.countOnly(),
                target.fetchFrom(options),
                reduction == null ? null : reduction.reducer(),
                skipsNulls);
        this.entriesLeft = options.limit() == 0 ? Integer.MAX_VALUE : options.limit();
    }

    /** What to ask the next partition for. */
    PageRequest next(KeyRange range, boolean descending) {
        return next(List.of(range), descending);
    }

    /** What to ask for the merge of some buckets. */
    PageRequest next(List<KeyRange> ranges, boolean descending) {
        for (; evaluation.reducer() != null && measured < items.size(); measured++) {
            resultBytes += items.get(measured).sizeBytes();
        }
        // One more entry gives a page with large results the key at which it ends.
        int entries = resultBytes < PageRequest.Bounds.PAGE_BYTES ? entriesLeft : 1;
        return new PageRequest(
                target.keyspace(), ranges, descending, evaluation, new PageRequest.Bounds(entries, mostBytes - bytes));
    }

    void add(PartialPage part) {
        items.addAll(part.items());
        count += part.count();
        scannedCount += part.scannedCount();
        entriesLeft -= part.scannedCount();
        bytes += part.bytes();

        for (int fetched : part.fetchedBytes()) {
            fetchUnits += CapacityUnits.read(fetched, consistent);
        }
        lastKey = part.lastKey();
    }

    boolean isFull() {
        return lastKey != null;
    }

    Page finished() {
        double units = CapacityUnits.read(bytes, consistent);
        return new Page(items, count, scannedCount, lastKey, target.consumed(units, fetchUnits));
    }
}
