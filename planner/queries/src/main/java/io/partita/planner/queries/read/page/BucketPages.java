package io.partita.planner.queries.read.page;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.BucketQueries;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.values.row.IndexBuckets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pages of one range of an index of buckets. A page queries the buckets that have no item left, side by side. It then takes items
 * in their order, until an unread item of some bucket could come next. For one thread at a time.
 */
public final class BucketPages {
    private final AccessRead read;
    private final AccessTarget index;
    private final boolean ascending;
    private final Comparator<Item> order;

    /** Those that have items left, here or in the store. */
    private final List<Bucket> buckets = new ArrayList<>();

    private static final class Bucket {
        final KeyCondition key;
        final Deque<Item> items = new ArrayDeque<>();

        @Nullable
        Item lastKey;

        /** No unread item comes before it. */
        @Nullable
        Item reached;

        Bucket(KeyCondition key) {
            this.key = key;
        }

        /** After a query, no further item of the bucket comes before this one. Null if it has ended. */
        @Nullable
        Item horizon() {
            return items.isEmpty() ? reached : items.peek();
        }
    }

    public BucketPages(AccessRead read, AccessTarget index, OrderedRange range) {
        this.read = read;
        this.index = index;
        this.ascending = range.ascending();
        String sortKey = IndexBuckets.leading(index.key()).name();
        Comparator<Item> rising =
                Comparator.comparing(item -> item.get(sortKey), Comparator.nullsFirst(Values::compare));
        this.order = ascending ? rising : rising.reversed();
        BucketQueries.of(index, range).forEach(key -> buckets.add(new Bucket(key)));
    }

    /** The page after the last one, whatever start key the options have. Their projection must have the sort key. */
    public Page next(ReadOptions options) {
        List<Page> pages = refill(options.reducedBy(null).withLimit(share(options.limit())));
        List<Item> items = new ArrayList<>();
        Bucket first = first();
        while (first != null && !first.items.isEmpty() && (options.limit() == 0 || items.size() < options.limit())) {
            items.add(first.items.remove());
            first = first();
        }
        return new Page(
                items,
                options.countOnly() ? pages.stream().mapToInt(Page::count).sum() : items.size(),
                pages.stream().mapToInt(Page::scannedCount).sum(),
                first == null ? null : first.horizon(),
                pages.stream().map(Page::consumed).reduce(Consumed.NOTHING, Consumed::plus));
    }

    /** Each bucket reads more than twice its even share of a page, so that one round of queries mostly fills the page. */
    private int share(int limit) {
        return (int) Math.min(limit, 2L * limit / Math.max(1, buckets.size()) + 2);
    }

    private List<Page> refill(ReadOptions options) {
        List<Bucket> empty =
                buckets.stream().filter(bucket -> bucket.items.isEmpty()).toList();
        List<ReadAheadTask<Page>> queries = new ArrayList<>();
        List<Page> pages = new ArrayList<>();
        try {
            for (Bucket bucket : empty) {
                while (queries.size()
                        < Math.min(empty.size(), pages.size() + read.workers().parallelism())) {
                    queries.add(query(empty.get(queries.size()), options));
                }
                Page page = queries.get(pages.size()).get();
                bucket.items.addAll(page.items());
                bucket.lastKey = page.lastKey();
                // A transaction's own rows can fill a page, and its last key is then only the position in the store.
                boolean isFull = page.lastKey() != null
                        && options.limit() > 0
                        && page.items().size() == options.limit();
                bucket.reached = isFull ? bucket.items.getLast() : page.lastKey();
                pages.add(page);
            }
            return pages;
        } finally {
            queries.forEach(ReadAheadTask::cancel);
        }
    }

    private ReadAheadTask<Page> query(Bucket bucket, ReadOptions options) {
        QueryRequest request = new QueryRequest(
                index.table().name(), index.name(), bucket.key, ascending, options.startingAfter(bucket.lastKey));
        return ReadAheadTask.start(read.workers(), () -> read.store().query(request, null));
    }

    private @Nullable Bucket first() {
        buckets.removeIf(bucket -> bucket.horizon() == null);
        return buckets.isEmpty() ? null : Collections.min(buckets, Comparator.comparing(Bucket::horizon, order));
    }
}
