package io.partita.planner.queries.read;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.plans.AccessHints.Segment;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.PageSize;
import io.partita.planner.queries.read.context.ReadPaths;
import io.partita.planner.queries.read.context.ScanGate;
import io.partita.planner.queries.read.page.AheadPages;
import io.partita.planner.queries.read.page.PageSequence;
import io.partita.planner.queries.read.page.PageStream;
import io.partita.planner.queries.read.page.PagedItems;
import io.partita.planner.queries.read.page.ParallelPages;
import io.partita.planner.queries.read.page.ScanPace;
import io.partita.planner.values.session.Workers;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Scan, in one segment or in several at once, under the scan policy. */
final class ScanReader {
    /** A table is cut into segments of about this size unless a hint or the session says otherwise. */
    private static final long SEGMENT_BYTES = 32L << 20;

    /** The same where each page is a round trip to Amazon, and no budget or provisioned capacity asks for a slow scan. */
    private static final long REMOTE_SEGMENT_BYTES = 2L << 20;

    /** What a page of 1 MB of small items takes on the heap. */
    private static final long DECODED_PAGE_BYTES = 24L << 20;

    /** The same for an engine that reduces pages, where a segment costs little more than a thread. */
    private static final long REDUCED_SEGMENT_BYTES = 4L << 20;

    /** Such an engine reads a table of this size sooner in two segments than in one. */
    private static final long SPLIT_BYTES = 128L << 10;

    private static final int MAX_SEGMENTS = 10_000;

    private final AccessRead read;
    private final SegmentedScan scan;
    private final @Nullable IndexDefinition index;
    private final ScanGate gate;
    private final PageSize.@Nullable Preview preview;
    private final @Nullable Condition filter;
    private final ScanPace pace;
    private final AtomicLong fullPages = new AtomicLong();

    private ScanReader(AccessRead passing, SegmentedScan scan) {
        Demand demand = passing.demand();
        this.filter = passing.filter();
        boolean readsAll = demand.isAll()
                && demand.waitsForEnd()
                && passing.access().hints().only() == null
                && (filter == null || !ConditionTranslator.isNever(filter));
        double leastItems =
                readsAll ? passing.context().scans().cost(scan, false).items() : 0;
        this.gate = ScanGate.of(passing.access(), scan, demand.bounded(), leastItems, passing.context());
        gate.begin(passing.context());
        this.read = new AccessRead(
                passing.access(), passing.context(), passing.store().behind(gate), passing.demand(), passing.work());
        this.scan = scan;
        this.index = ScanGate.index(scan);
        this.preview = gate.preview();

        this.pace = new ScanPace(
                read.context().options().scanUnitsPerSecond(),
                read.workers().pause(),
                read.context().execution());
    }

    static Cursor<Item> open(AccessRead read, SegmentedScan scan) {
        ScanReader reader = new ScanReader(read, scan);
        if (reader.filter != null && ConditionTranslator.isNever(reader.filter)) {
            return Cursor.empty();
        }
        return reader.items();
    }

    /** The pages of counts, or null if the items have to be looked at to count them. */
    static @Nullable PageStream counts(AccessRead read, SegmentedScan scan) {
        if (read.access().remainder() != null || scan.fetchesItems()) {
            return null;
        }
        ScanReader reader = new ScanReader(read, scan);
        if (reader.filter != null && ConditionTranslator.isNever(reader.filter)) {
            return PageStream.EMPTY;
        }
        return reader.pages(reader.options().counting());
    }

    private Cursor<Item> items() {
        Cursor<Item> items = new PagedItems(pages(options().withProjection(projection()))).opened();
        if (index != null && scan.fetchesItems()) {
            KeySchema key = index.key();
            items = FetchedItems.of(read, scan.table(), List.of(index), items, item -> isIn(key, item));
        }
        return read.qualified(items);
    }

    private ReadOptions options() {

        return ReadOptions.DEFAULT.withFilter(filter).withConsistent(read.isCurrent(scan.table(), index));
    }

    private PageStream pages(ReadOptions options) {
        int segments = segments();
        PageSize size = pageSize();
        Segment only = read.access().hints().only();
        List<PageSequence> sequences = IntStream.range(0, segments)
                .mapToObj(segment ->
                        sequence(only == null ? new Segment(segment, segments) : only, options, size, segments))
                .toList();
        return segments == 1
                ? new AheadPages(sequences.get(0), read.workers(), read.demand().isAll())
                : new ParallelPages(sequences, affordableWorkers(), isReducing());
    }

    /** Pages that are read ahead take heap too, so a statement that may hold little reads fewer at once. */
    private Workers affordableWorkers() {
        Workers all = read.workers();
        long pages = Math.max(2, read.context().options().maxIntermediateBytes() / DECODED_PAGE_BYTES);
        return new Workers(all.executor(), (int) Math.min(all.parallelism(), pages), all.pause());
    }

    private PageSequence sequence(Segment segment, ReadOptions options, PageSize size, int segments) {
        ScanRequest request =
                new ScanRequest(scan.table().name(), scan.index(), segment.number(), segment.of(), options);
        return new PageSequence(
                pageOptions -> {
                    pace.await();
                    Page page = read.page(
                            pageOptions,
                            megabytes(segments),
                            asked -> read.store().scan(request.withOptions(asked)));
                    pace.read(page);
                    measure(page, pageOptions.limit());
                    if (read.work() == null
                            && read.demand().isAll()
                            && options.projection().isAll()) {
                        // Decodes whole items on this thread, while the statement works on the page before.
                        page.items().forEach(Item::attributes);
                    }
                    return page;
                },
                options,
                size);
    }

    /** A page that ends before its limit and before its segment has a megabyte. */
    private void measure(Page page, int limit) {
        if (read.context().store().capabilities().hasEngine()) {
            return;
        }
        if (page.lastKey() == null) {
            read.context().scans().noteBytes(scan, fullPages.get() << 20);
        } else if (limit == 0 || page.scannedCount() < limit) {
            fullPages.incrementAndGet();
        }
    }

    private int megabytes(int segments) {
        int most = reducesInProcess() ? Reduction.MAX_IN_PROCESS : Reduction.MAX_MEGABYTES;
        return read.isFrugal(scan.table()) ? 1 : read.store().affordableMegabytes(segments, most);
    }

    private PageSize pageSize() {
        boolean everyResultCounts = read.access().remainder() == null && !scan.fetchesItems();
        long average = AccessRead.averageBytes(scan.table(), index);
        boolean consistent = read.isConsistent(index);
        long most = Math.min(read.store().affordableItems(average, consistent), pace.itemsOfAPage(average, consistent));
        int fetchSize = read.context().execution().fetchSize();
        if (filter == null && read.access().remainder() == null && !isReadInBulk()) {
            most = Math.min(most, read.demand().items());
            most = fetchSize > 0
                    ? Math.min(most, Math.max(fetchSize, gate.leastItemsOfAPage(average, consistent)))
                    : most;
        }
        return new PageSize(
                everyResultCounts ? read.demand().items() : Long.MAX_VALUE,
                everyResultCounts && filter == null,
                most >= Integer.MAX_VALUE ? 0 : (int) Math.max(1, most),
                firstPage(everyResultCounts && filter == null),
                preview);
    }

    /** Where each item is billed, a scan for the first rows begins with a small page. Otherwise this is 0. */
    private int firstPage(boolean everyItemCounts) {
        Demand demand = read.demand();
        boolean isExact = everyItemCounts && demand.items() < Integer.MAX_VALUE;
        return isExact
                        || !demand.bounded()
                        || demand.waitsForEnd()
                        || read.context().store().capabilities().hasEngine()
                ? 0
                : Math.max(PageSize.FIRST_ITEMS, demand.firstPage());
    }

    /** By hint, then by session, then by size; a preview or a few items of any kind need no more than one. */
    private int segments() {
        if (preview != null || read.access().hints().only() != null) {
            return 1;
        }
        int asked =
                scan.segments() > 0 ? scan.segments() : read.access().hints().segments();
        asked = asked > 0 ? asked : read.context().options().scanSegments();
        if (asked > 0) {
            return Math.min(asked, MAX_SEGMENTS);
        }
        if (!read.demand().isAll()) {
            return 1;
        }
        TableDescription description =
                read.context().scans().latest(scan.table()).description();
        TableDescription.IndexDescription entries =
                index == null ? null : description.indexes().get(index.name());
        long bytes = Math.max(
                (entries == null ? description.size() : entries.size()).bytes(),
                read.context().scans().lastBytes(scan));
        boolean isFrugal = read.isFrugal(scan.table());
        long segments = isReducing() && bytes >= SPLIT_BYTES && !isFrugal
                ? Math.max(2, bytes / REDUCED_SEGMENT_BYTES)
                : bytes
                        / (isFrugal || read.context().store().capabilities().hasEngine()
                                ? SEGMENT_BYTES
                                : REMOTE_SEGMENT_BYTES);
        int useful = reducesInProcess() ? Math.max(2, Runtime.getRuntime().availableProcessors()) : Integer.MAX_VALUE;
        return (int) Math.max(1, Math.min(Math.min(read.workers().parallelism(), useful), segments));
    }

    /** Each segment and page prepares its expressions and makes its groups again, which only pays while it keeps another core busy. */
    private boolean reducesInProcess() {
        return isReducing() && read.context().store().capabilities().hasItemsInProcess();
    }

    /** Whether no row waits for a small page, and the scan policy has room for large ones. */
    private boolean isReadInBulk() {
        return isReducing() && read.demand().waitsForEnd() && read.store().affordableMegabytes(1) > 1;
    }

    private boolean isReducing() {
        return read.work() != null && read.context().store().capabilities().reductions();
    }

    private Projection projection() {
        if (scan.fetchesItems() && index != null) {
            return ReadPaths.keysOf(scan.table().description().definition().key())
                    .projection();
        }
        return ReadPaths.filteredThere(scan.table(), read.access());
    }

    private static boolean isIn(KeySchema key, Item item) {
        for (KeySchema.KeyAttribute attribute : key.attributes()) {
            AttributeValue value = item.get(attribute.name());
            if (value == null || value.type() != attribute.type()) {
                return false;
            }
        }
        return true;
    }
}
