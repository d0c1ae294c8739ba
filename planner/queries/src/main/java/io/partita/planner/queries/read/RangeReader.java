package io.partita.planner.queries.read;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.RangeBounds;
import io.partita.planner.plans.path.RangeOrder;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.PageSize;
import io.partita.planner.queries.read.context.QualifiedCursor;
import io.partita.planner.queries.read.context.ReadPaths;
import io.partita.planner.queries.read.order.InstantOrder;
import io.partita.planner.queries.read.order.MergedRanges;
import io.partita.planner.queries.read.order.PlacedAttribute;
import io.partita.planner.queries.read.order.TimeWindow;
import io.partita.planner.queries.read.page.AheadPages;
import io.partita.planner.queries.read.page.BucketPages;
import io.partita.planner.queries.read.page.ChainedItems;
import io.partita.planner.queries.read.page.PageSequence;
import io.partita.planner.queries.read.page.PageStream;
import io.partita.planner.queries.read.page.PagedItems;
import io.partita.planner.queries.read.page.ParallelPages;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeKeys;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads ranges of an ordered table or index. */
final class RangeReader {

    private final AccessRead read;
    private final AccessPath.KeyRange path;
    private final AccessTarget target;
    private final List<OrderedRange> ranges;
    private final List<TimeKeys.Kind> kinds;
    private final @Nullable Condition filter;
    private final boolean merges;

    private RangeReader(AccessRead read, AccessPath.KeyRange path) {
        this.read = read;
        this.path = path;
        this.target = path.key().target();
        this.filter = read.filter();
        this.ranges = filter != null && ConditionTranslator.isNever(filter)
                ? List.of()
                : RangeBounds.of(path, read.arguments());
        this.kinds = MergedRanges.kinds(path, read.context());
        RangeOrder order = path.order();
        this.merges = !order.isAsStored() || (!order.terms().isEmpty() && ranges.size() > (order.movesNulls() ? 2 : 1));
    }

    static Cursor<Item> open(AccessRead read, AccessPath.KeyRange path) {
        return new RangeReader(read, path).items();
    }

    /** The pages of counts, or null if the items have to be looked at to count them. */
    static @Nullable PageStream counts(AccessRead read, AccessPath.KeyRange path) {
        if (read.access().remainder() != null || path.fetchesItems()) {
            return null;
        }
        RangeReader reader = new RangeReader(read, path);
        ReadOptions options = reader.options().counting();
        PageSize size = reader.pageSize();
        return new ParallelPages(
                reader.ranges.stream()
                        .map(range -> reader.sequence(range, options, size))
                        .toList(),
                read.workers(),
                false);
    }

    private Cursor<Item> items() {
        Cursor<Item> items = entries();
        IndexDefinition index = target.index();
        if (index != null && path.fetchesItems()) {
            items = FetchedItems.of(read, target.table(), List.of(index), items, this::isInRange);
        }
        Scalar remainder = read.access().remainder();
        TimeWindow window = remainder == null || read.work() != null ? null : TimeWindow.of(remainder);
        if (window == null) {
            return read.qualified(items);
        }
        PlacedAttribute time = new PlacedAttribute(window.attribute());
        return new QualifiedCursor<>(
                items, item -> window.surrounds(time.of(item), read.arguments()) || read.isTrue(remainder, item));
    }

    private Cursor<Item> entries() {
        ReadOptions options = options().withProjection(projection());
        PageSize size = pageSize();
        Function<OrderedRange, AheadPages> pages = range -> new AheadPages(
                sequence(range, options, size), read.workers(), read.demand().isAll() && !merges);
        if (merges) {
            return new MergedRanges(path, pages, firstMergedPage(), read.context()).opened(ranges, kinds, ahead());
        }
        return ranges.size() == 1
                ? new PagedItems(pages.apply(ranges.get(0))).opened()
                : new ChainedItems(
                        ranges.stream().map(pages).toList(), read.demand().isAll() ? ahead() : 0);
    }

    /** An engine in this process reads a range in less time than it takes to hand it to another thread. */
    private int ahead() {
        return read.context().store().capabilities().hasItemsInProcess()
                ? 0
                : read.workers().parallelism();
    }

    private ReadOptions options() {

        return ReadOptions.DEFAULT.withFilter(filter).withConsistent(read.isCurrent(target.table(), target.index()));
    }

    private PageSequence sequence(OrderedRange range, ReadOptions options, PageSize size) {
        Predicate<Page> isLast = mayBeOneRequest() ? this::isEnough : null;
        int megabytes = read.work() == null || read.isFrugal(target.table())
                ? 1
                : read.store().affordableMegabytes(1);
        Function<ReadOptions, Page> request = path.key().hasBuckets()
                ? new BucketPages(read, target, range)::next
                : asked -> read.store()
                        .scan(ScanRequest.of(target.table().name(), path.key().index(), range, asked), isLast);
        return new PageSequence(pageOptions -> read.page(pageOptions, megabytes, request), options, size);
    }

    /** Such a request needs no snapshot, but is sent again if it does not suffice. */
    private boolean mayBeOneRequest() {
        return ranges.size() == 1
                && kinds.size() == 1
                && path.order().cutOff().isEmpty()
                && !path.fetchesItems()
                && (read.demand().isAll()
                        ? read.work() == null && path.reach() != Reach.OPEN
                        : read.demand().items() < Integer.MAX_VALUE);
    }

    /** Whether the first page has all that is asked for. */
    private boolean isEnough(Page page) {
        long wanted = read.demand().items();
        if (page.lastKey() == null || page.count() < wanted) {
            return page.lastKey() == null && (!merges || page.count() < firstMergedPage());
        }
        int taken = read.access().remainder() == null ? (int) wanted : 0;
        for (long found = taken; found < wanted; taken++) {
            if (taken == page.count()) {
                return false;
            }
            found += read.isTrue(read.access().remainder(), page.items().get(taken)) ? 1 : 0;
        }
        return !merges
                || InstantOrder.settles(
                        page.items(),
                        taken,
                        MergedRanges.timestampOf(path).attribute().name(),
                        target.table().hasOwnTimes());
    }

    private int firstMergedPage() {
        return Math.min(MergedRanges.MOST_TIES, read.demand().isAll() ? Integer.MAX_VALUE : firstPage());
    }

    private int firstPage() {
        return read.demand().firstPage() == 0
                ? PageSize.FIRST_ITEMS
                : read.demand().firstPage();
    }

    /** Pages begin small where only some rows are wanted, and double. */
    private PageSize pageSize() {
        Demand demand = read.demand();
        boolean everyResultCounts = read.access().remainder() == null
                && !path.fetchesItems()
                && path.order().isAsStored();
        long most = read.store()
                .affordableItems(
                        AccessRead.averageBytes(target.table(), target.index()), read.isConsistent(target.index()));
        int fetchSize = read.context().execution().fetchSize();
        if (fetchSize > 0 && filter == null && read.access().remainder() == null && !demand.waitsForEnd()) {
            most = Math.min(most, fetchSize);
        }
        if (merges) {
            most = Math.min(most, Math.min(MergedRanges.MOST_TIES, QueryReader.itemsOfMergedPage(ranges.size())));
        }

        return new PageSize(
                everyResultCounts ? demand.items() : Long.MAX_VALUE,
                everyResultCounts && filter == null,
                most >= Integer.MAX_VALUE ? 0 : (int) most,
                demand.isAll() ? 0 : firstPage(),
                null);
    }

    private Projection projection() {
        if (!merges && !path.fetchesItems() && !path.key().hasBuckets()) {
            return ReadPaths.filteredThere(target.table(), read.access());
        }
        ReadPaths paths =
                path.fetchesItems() ? ReadPaths.keysOf(target.tableKey()) : ReadPaths.of(target.table(), read.access());
        path.order()
                .terms()
                .forEach(term ->
                        paths.and(path.key().columns().get(term.column()).part().value()));
        return paths.and(target.key()).and(target.tableKey()).projection();
    }

    private boolean isInRange(Item item) {
        List<AttributeValue> values = path.key().valuesOf(item);
        return values != null && ranges.stream().anyMatch(range -> range.contains(values));
    }
}
