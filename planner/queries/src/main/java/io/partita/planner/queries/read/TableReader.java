package io.partita.planner.queries.read;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.planner.plans.AccessHints;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessPath.BatchKeyLookup;
import io.partita.planner.plans.path.AccessPath.FanOut;
import io.partita.planner.plans.path.AccessPath.KeyLookup;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.MeteredStore;
import io.partita.planner.queries.read.context.PageWork;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.page.ChainedCursor;
import io.partita.planner.queries.read.page.PageStream;
import io.partita.planner.values.session.Execution;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens table accesses: the items of one that satisfy its filter and its remainder, or how many there are. */
public final class TableReader {
    private TableReader() {}

    /**
     * Opens an access and sends its first request, so that a mistake shows here.
     *
     * @param demand how much will be asked of it; the cursor may give more
     * @throws io.partita.planner.values.error.QueryException if a key has the wrong type, the scan policy refuses, or the
     *     store fails
     */
    public static Cursor<Item> open(TableAccess planned, ReadContext context, Demand demand) {
        TableAccess access =
                FailedBounds.applied(OptionalBounds.applied(planned, context.arguments()), context.arguments());
        AccessPath path = access.path();
        AccessRead read = new AccessRead(access, context, context.metered(access, demand), demand);
        if (isOfOtherSegment(access)) {
            return Cursor.empty();
        } else if (path instanceof KeyLookup lookup) {
            return KeyLookupReader.open(read, lookup);
        } else if (path instanceof BatchKeyLookup lookup) {
            return BatchKeyReader.open(read, lookup);
        } else if (path instanceof AccessPath.UniqueLookup lookup) {
            return UniqueReader.open(read, lookup);
        } else if (path instanceof AccessPath.VectorSearch search) {
            return NearestReader.open(read, search);
        } else if (path instanceof FanOut fanOut) {
            return new WatchedItems(read, QueryReader.open(read, fanOut.branches(), fanOut.merged()));
        } else if (path instanceof SegmentedScan scan) {
            return ScanReader.open(read, scan);
        } else if (RacingPaths.applies(read)) {
            return new RacingPaths(read, path);
        } else if (path instanceof AccessPath.KeyRange range) {
            return new WatchedItems(read, RangeReader.open(read, range));
        } else if (path instanceof AccessPath.Union union) {
            return UnitedItems.open(read, union);
        } else if (path instanceof AccessPath.Nothing) {
            return Cursor.empty();
        }
        Item guarded = UniqueReader.beforeIndex(read);
        return guarded == null
                ? new WatchedItems(read, QueryReader.open(read, List.of(path), true))
                : Cursor.of(List.of(guarded));
    }

    /** Whether an access is a fan-out in which every item counts, and whose partition key has all of some attributes. */
    public static boolean hasOneValueInEachBranch(TableAccess access, Set<String> attributes, ReadContext context) {
        return access.path() instanceof FanOut fanOut
                && !fanOut.merged()
                && access.filter() == null
                && access.remainder() == null
                && !isOfOtherSegment(access)
                && FailedBounds.applied(OptionalBounds.applied(access, context.arguments()), context.arguments())
                        .equals(access)
                && fanOut.branches().stream().allMatch(branch -> QueryReader.fixes(branch, attributes));
    }

    /** Reads only the first items of each branch of such an access. */
    public static Cursor<Item> firstOfEachBranch(TableAccess access, ReadContext context, Demand demand) {
        AccessRead read = new AccessRead(access, context, context.metered(access, demand), demand);
        return QueryReader.firsts(read, ((FanOut) access.path()).branches());
    }

    /** The items of one access after another. */
    static Cursor<Item> openEach(List<TableAccess> accesses, ReadContext context, Demand demand) {
        return new ChainedCursor<>(accesses.stream()
                .<Supplier<Cursor<Item>>>map(access -> () -> open(access, context, demand))
                .toList());
    }

    /** How many items there are; the engine counts them, or knows, where nothing has to be looked at here. */
    public static long count(TableAccess planned, ReadContext context, Demand demand) {
        TableAccess access = FailedBounds.applied(planned, context.arguments());
        AccessRead read =
                new AccessRead(access, context, context.metered(access, demand.ofAllItems()), demand.ofAllItems());
        OptionalLong stored = StoredCount.of(read);
        if (stored.isPresent()) {
            return stored.getAsLong();
        }
        try (PageStream counts = counts(read)) {
            if (counts != null) {
                long count = 0;
                for (Page page = counts.next(); page != null; page = counts.next()) {
                    count += page.count();
                }
                WatchedItems.judge(read, count);
                return count;
            }
        }
        try (Cursor<Item> items = open(access, context, demand.ofAllItems())) {
            long count = 0;
            while (items.next() != null) {
                count++;
            }
            return count;
        }
    }

    /** Whether the store knows how many items there are, so that {@link #count} reads none. */
    public static boolean isCounted(TableAccess access, ReadContext context) {
        Execution unnoticed = Execution.of(context.options());
        return StoredCount.of(
                        new AccessRead(access, context, new MeteredStore(context.store(), unnoticed, 0), Demand.ALL))
                .isPresent();
    }

    /** Whether {@link #open(TableAccess, ReadContext, Demand, PageWork)} can read an access, and that is worth it. */
    public static boolean takesWork(TableAccess access, ReadContext context, boolean keepsOrder) {
        if (access.path().rival() != null
                || !FailedBounds.applied(access, context.arguments()).equals(access)) {
            return false;
        } else if (access.path() instanceof SegmentedScan scan) {
            return !scan.fetchesItems();
        } else if (access.path() instanceof AccessPath.KeyRange range) {
            return !range.fetchesItems()
                    && range.order().terms().isEmpty()
                    && !isOfOtherSegment(access)
                    && ((range.reach() != Reach.EQUALITY && !keepsOrder)
                            || reducesShortReads(context.store().capabilities(), keepsOrder));
        } else if (access.path() instanceof KeyLookup
                || access.path() instanceof BatchKeyLookup
                || access.path() instanceof AccessPath.VectorSearch) {
            return false;
        }

        Capabilities store = context.store().capabilities();
        return store.reductions()
                && reducesShortReads(store, keepsOrder)
                && !isOfOtherSegment(access)
                && QueryReader.isOneSequence(access, context)
                && (!keepsOrder || QueryReader.arePagesInOrder(access, context));
    }

    /** An item collection is mostly small, so passing its rows through a reducer pays only across a network. A server also groups and sorts there, for the sake of the large ones. */
    private static boolean reducesShortReads(Capabilities store, boolean keepsOrder) {
        return keepsOrder ? !store.hasItemsInProcess() : !store.isEmbedded();
    }

    /** The results of some work on all pages of an access, in an order that depends only on the items. */
    public static Cursor<Item> open(TableAccess access, ReadContext context, Demand demand, PageWork work) {
        AccessRead read = new AccessRead(access, context, context.metered(access, demand), demand, work);
        if (access.path() instanceof AccessPath.KeyRange range) {
            return new WatchedItems(read, RangeReader.open(read, range));
        }
        return access.path() instanceof SegmentedScan scan
                ? ScanReader.open(read, scan)
                : new WatchedItems(read, QueryReader.open(read, List.of(access.path()), true));
    }

    private static @Nullable PageStream counts(AccessRead read) {
        AccessPath path = read.access().path();
        if (isOfOtherSegment(read.access())) {
            return PageStream.EMPTY;
        } else if (RacingPaths.applies(read)) {
            return null;
        } else if (path instanceof SegmentedScan scan) {
            return ScanReader.counts(read, scan);
        } else if (path instanceof AccessPath.KeyRange range) {
            return RangeReader.counts(read, range);
        } else if (path instanceof FanOut fanOut) {
            return QueryReader.counts(read, fanOut.branches());
        } else if (path instanceof AccessPath.KeyQuery || path instanceof AccessPath.IndexQuery) {
            return UniqueReader.precedesIndex(read) ? null : QueryReader.counts(read, List.of(path));
        }
        return null;
    }

    /** Only a scan has segments. The items that a key finds all count as those of segment 0. */
    private static boolean isOfOtherSegment(TableAccess access) {
        AccessHints.Segment only = access.hints().only();
        return only != null && only.number() > 0 && !(access.path() instanceof SegmentedScan);
    }
}
