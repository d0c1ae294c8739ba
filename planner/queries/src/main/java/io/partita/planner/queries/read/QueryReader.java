package io.partita.planner.queries.read;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.table.OffsetTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.Branch;
import io.partita.planner.queries.read.context.PageSize;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.ReadPaths;
import io.partita.planner.queries.read.order.DeduplicatedItems;
import io.partita.planner.queries.read.order.InstantOrder;
import io.partita.planner.queries.read.order.MergedItems;
import io.partita.planner.queries.read.order.OffsetOrder;
import io.partita.planner.queries.read.page.AheadPages;
import io.partita.planner.queries.read.page.ChainedItems;
import io.partita.planner.queries.read.page.PageSequence;
import io.partita.planner.queries.read.page.PageStream;
import io.partita.planner.queries.read.page.PagedItems;
import io.partita.planner.queries.read.page.ParallelPages;
import io.partita.planner.values.expression.MadeKey;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.predicate.PredicateKinds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Query, of one item collection or of many, on the table or on an index. */
final class QueryReader {
    /** How many items a merge of many branches holds at most, all pages together. */
    private static final int MAX_MERGED_ITEMS = 10_000;

    /** An engine in this process reads so many branches, a batch of a join, in less time than it takes to hand them over. */
    private static final int FEW_BRANCHES = BatchGetRequest.MAX_KEYS;

    /** So many of those branches together are worth one hand-over. */
    private static final int SHARED_BRANCHES = 32;

    private final AccessRead read;
    private final List<Branch> branches;
    private final boolean fetches;
    private final boolean merged;
    private final boolean overlaps;

    /** Whether the table has to answer, because an index cannot hold a value that is asked for. */
    private final boolean isBeyondIndex;

    /** The sort key if the items need an {@link InstantOrder}, or null. */
    private final @Nullable String instants;

    /** Whether that key may hold offsets, and the statement relies on its order. The items then need an {@link OffsetOrder} instead. */
    private final boolean ordersOffsets;

    private QueryReader(AccessRead read, List<Branch> branches, boolean fetches, boolean merged) {
        this.read = read;
        this.branches = branches;
        this.fetches = fetches;
        this.merged = merged && branches.size() > 1;
        this.overlaps = overlap(branches);
        this.isBeyondIndex = Branch.asksForItems(read.access(), read.context())
                && branches.stream().anyMatch(Branch::isBeyondIndex);
        String offsets = merged ? offsets(branches.get(0), read.access(), read.context()) : null;
        this.ordersOffsets = offsets != null;
        this.instants = ordersOffsets ? offsets : merged && read.work() == null ? instants(branches.get(0)) : null;
    }

    private static @Nullable String instants(Branch branch) {
        SqlTable table = branch.table();
        String sort = timestamp(branch);
        return sort != null && (!table.hasOwnTimes() || table.holdsInstants(sort)) ? sort : null;
    }

    private static @Nullable String offsets(Branch branch, TableAccess access, ReadContext context) {
        String sort = access.hints().givesOrder() && context.options().dialect().isSql() ? timestamp(branch) : null;
        return sort != null
                        && OffsetTimes.mayBreakOrder(
                                branch.table(),
                                sort,
                                context.store().capabilities().hasEngine())
                ? sort
                : null;
    }

    /** The attribute by which a query sorts its items, if that is a timestamp. */
    private static @Nullable String timestamp(Branch branch) {
        List<KeySchema.KeyAttribute> sorts = branch.schema().sorts();
        int fixed = branch.sortPrefix().size();
        String sort = fixed < sorts.size() ? sorts.get(fixed).name() : null;
        return sort != null && branch.table().isTimestamp(sort) ? sort : null;
    }

    static Cursor<Item> open(AccessRead read, List<AccessPath> paths, boolean merged) {
        List<Branch> branches = Branch.of(paths, read.access(), read.context());
        Condition filter = read.filter();
        if (branches.isEmpty() || (filter != null && ConditionTranslator.isNever(filter))) {
            return Cursor.empty();
        }
        return new QueryReader(read, branches, anyFetches(paths), merged).items(filter);
    }

    /** One small page of each branch. A single item would do, but an engine caches only the collections that were read to their end. */
    static Cursor<Item> firsts(AccessRead read, List<AccessPath> paths) {
        List<Branch> branches = Branch.of(paths, read.access(), read.context());
        if (branches.isEmpty()) {
            return Cursor.empty();
        }
        QueryReader reader = new QueryReader(read, branches, false, false);
        return reader.isBeyondIndex
                ? reader.items(null)
                : reader.manyBranches(
                        ReadOptions.DEFAULT.withProjection(reader.projection()),
                        new PageSize(1, false, PageSize.FIRST_ITEMS, null));
    }

    /** Whether a query reads its items by itself, and its partition key has all of some attributes. */
    static boolean fixes(AccessPath path, Set<String> attributes) {
        KeySchema key = path instanceof AccessPath.KeyQuery query
                ? query.table().definition().key()
                : path instanceof AccessPath.IndexQuery query && !query.fetchesItems()
                        ? query.table()
                                .definition()
                                .index(query.index())
                                .orElseThrow()
                                .key()
                        : null;
        return key != null
                && key.partitions().stream()
                        .map(KeySchema.KeyAttribute::name)
                        .toList()
                        .containsAll(attributes);
    }

    /** The pages of counts, or null if the items have to be looked at to count them. */
    static @Nullable PageStream counts(AccessRead read, List<AccessPath> paths) {
        if (read.access().remainder() != null || anyFetches(paths)) {
            return null;
        }
        List<Branch> branches = Branch.of(paths, read.access(), read.context());
        QueryReader reader = new QueryReader(read, branches, false, false);
        if (reader.overlaps || reader.isBeyondIndex) {
            return null;
        }
        Condition filter = read.filter();
        if (filter != null && ConditionTranslator.isNever(filter)) {
            return PageStream.EMPTY;
        }
        ReadOptions options = ReadOptions.DEFAULT.withFilter(filter).counting();
        List<PageSequence> sequences = branches.stream()
                .map(branch -> reader.sequence(branch, options, new PageSize(Long.MAX_VALUE, false, 0, null)))
                .toList();
        return new ParallelPages(sequences, read.workers(), false);
    }

    /** Whether an access is a query whose items are those of one sequence of pages. */
    static boolean isOneSequence(TableAccess access, ReadContext context) {
        AccessPath path = access.path();
        if (!(path instanceof AccessPath.KeyQuery || path instanceof AccessPath.IndexQuery) || fetches(path)) {
            return false;
        }
        List<Branch> branches = Branch.of(List.of(path), access, context);
        return branches.size() == 1 && !branches.get(0).isBeyondIndex();
    }

    /** Whether the pages of such a query have its items in the order of their values. */
    static boolean arePagesInOrder(TableAccess access, ReadContext context) {
        Branch branch = Branch.of(List.of(access.path()), access, context).get(0);
        return instants(branch) == null && offsets(branch, access, context) == null;
    }

    private static boolean fetches(AccessPath path) {
        return path instanceof AccessPath.IndexQuery query && query.fetchesItems();
    }

    private static boolean anyFetches(List<AccessPath> paths) {
        for (AccessPath path : paths) {
            if (fetches(path)) {
                return true;
            }
        }
        return false;
    }

    private Cursor<Item> items(@Nullable Condition filter) {
        if (isBeyondIndex) {
            return UnindexedItems.open(read, branches.get(0), isStillThere(), sortKey -> order(table(), sortKey));
        }
        ReadOptions options = ReadOptions.DEFAULT.withFilter(filter).withProjection(projection());
        PageSize size = pageSize(filter);
        Cursor<Item> items = branches.size() == 1
                ? new PagedItems(pages(branches.get(0), options, size)).opened()
                : manyBranches(options, size);
        if (ordersOffsets) {
            items = new OffsetOrder(items, instants, branches.get(0).ascending(), read.context());
        } else if (instants != null) {
            items = new InstantOrder(items, instants, branches.get(0).ascending(), table().hasOwnTimes());
        }
        KeySchema key = table().description().definition().key();
        if (overlaps) {
            items = new DeduplicatedItems(items, key, read.context().execution());
        }
        if (fetches) {
            items = FetchedItems.of(read, table(), indexes(), items, isStillThere());
        }
        return read.qualified(items);
    }

    private Cursor<Item> manyBranches(ReadOptions options, PageSize size) {
        List<AheadPages> pages = new ArrayList<>(branches.size());
        branches.forEach(branch -> pages.add(pages(branch, options, size)));
        boolean isQuick = branches.size() <= FEW_BRANCHES
                && read.context().store().capabilities().hasItemsInProcess();
        int parallelism = isQuick ? 0 : read.workers().parallelism();
        Branch first = branches.get(0);
        boolean samePrefix =
                branches.stream().allMatch(branch -> branch.sortPrefix().equals(first.sortPrefix()));
        KeySchema.KeyAttribute sort = samePrefix
                ? first.schema().attribute(first.key().further().size() + 1)
                : first.schema().sort();
        if (merged && sort != null) {
            return new MergedItems(
                            pages,
                            sort.name(),
                            first.ascending(),
                            ordersOffsets ? UnaryOperator.identity() : order(first.table(), sort.name()))
                    .opened(parallelism);
        }
        // A second thread could pass a budget by a second request.
        boolean isShared =
                isQuick && branches.size() >= SHARED_BRANCHES && read.demand().isAll() && !read.isFrugal(table());
        return isShared ? ChainedItems.fromBothEnds(pages, read.workers()) : new ChainedItems(pages, parallelism);
    }

    /** What a sort key is merged by: a date or time by what it says, whichever way it is written. */
    private UnaryOperator<AttributeValue> order(SqlTable table, String sortKey) {
        boolean isTime = table.columns().stream()
                .filter(column -> column.name().equals(sortKey))
                .anyMatch(column -> column.type().isTemporal());
        return isTime ? value -> TimeValues.ordered(value, read.arguments()) : value -> value;
    }

    private AheadPages pages(Branch branch, ReadOptions options, PageSize size) {
        boolean eager = read.demand().isAll()
                && (!merged || branches.size() <= read.workers().parallelism());
        return new AheadPages(sequence(branch, options, size), read.workers(), eager);
    }

    private PageSequence sequence(Branch branch, ReadOptions options, PageSize size) {
        IndexDefinition index = branch.index();

        QueryRequest request = new QueryRequest(
                branch.table().name(),
                index == null ? null : index.name(),
                branch.key(),
                branch.ascending(),
                options.withConsistent(read.isCurrent(branch.table(), index)));
        Predicate<Page> isLast =
                branches.size() > 1 || fetches || ordersOffsets || read.demand().likely() > 0
                        ? null
                        : page -> page.lastKey() == null
                                || size.isEnough(page.count())
                                || (instants != null
                                        && read.access().remainder() == null
                                        && InstantOrder.settles(
                                                page.items(), read.demand().items(), instants, table().hasOwnTimes()));
        return new PageSequence(
                pageOptions -> read.page(
                        pageOptions,
                        read.isFrugal(branch.table()) ? 1 : Reduction.MAX_MEGABYTES,
                        asked -> read.store().query(request.withOptions(asked), isLast)),
                request.options(),
                size);
    }

    private PageSize pageSize(@Nullable Condition filter) {
        boolean everyResultCounts = read.access().remainder() == null && !overlaps && !fetches && instants == null;
        boolean everyItemCounts = filter == null && everyResultCounts;
        long most = read.store()
                .affordableItems(
                        AccessRead.averageBytes(table(), branches.get(0).index()),
                        read.isConsistent(branches.get(0).index()));
        long first = 0;
        if (filter == null && read.access().remainder() == null) {
            if (instants == null) {
                most = Math.min(most, read.demand().items());
            } else if (read.demand().items() < Integer.MAX_VALUE) {
                first = read.demand().items() + 1;
            }
            int fetchSize = read.context().execution().fetchSize();
            most = fetchSize > 0 ? Math.min(most, fetchSize) : most;
        } else if (filter == null && read.demand().items() < Integer.MAX_VALUE && nearlyEveryItemCounts()) {
            first = read.demand().items() + (instants == null ? 0 : 1);
        } else if (followsEquation()) {
            first = read.demand().expected();
        }
        if (read.demand().likely() > 0) {
            first = read.demand().firstPage();
        } else if (first == 0
                && !read.demand().isAll()
                && (!everyItemCounts || read.demand().expected() == 0)) {
            first = Math.max(PageSize.FIRST_ITEMS, read.demand().firstPage());
        }
        if (merged) {
            most = Math.min(most, itemsOfMergedPage(branches.size()));
        }
        return new PageSize(
                everyResultCounts ? read.demand().items() : Long.MAX_VALUE,
                everyItemCounts,
                most >= Integer.MAX_VALUE ? 0 : (int) Math.max(1, most),
                (int) first,
                null);
    }

    /** The conditions from which a key was made still test each item, but nearly all pass. */
    private boolean followsEquation() {
        return read.demand().expected() > 0
                && read.access().estimate().cardinality().narrowing().stream().anyMatch(MadeKey::isIn);
    }

    /** The most items of a page of one of so many merged sequences. */
    static int itemsOfMergedPage(int sequences) {
        return Math.max(20, MAX_MERGED_ITEMS / Math.max(1, sequences));
    }

    /** Whether what remains of the condition is what the ranges of times say already, up to the way they are written. */
    private boolean nearlyEveryItemCounts() {
        Scalar remainder = read.access().remainder();
        return remainder != null
                && PredicateKinds.areTimesOf(
                        remainder, attribute -> branches.get(0).schema().contains(attribute));
    }

    private Projection projection() {
        if (!fetches && !merged && !overlaps && instants == null) {
            return ReadPaths.filteredThere(table(), read.access());
        }
        KeySchema key = table().description().definition().key();
        ReadPaths paths = fetches
                ? ReadPaths.keysOf(key)
                : ReadPaths.of(table(), read.access())
                        .and(key)
                        .and(read.access().remainder());
        return paths.and(branches.get(0).schema()).projection();
    }

    private SqlTable table() {
        return branches.get(0).table();
    }

    private List<IndexDefinition> indexes() {
        Map<String, IndexDefinition> indexes = new HashMap<>();
        for (Branch branch : branches) {
            IndexDefinition index = branch.index();
            if (index != null) {
                indexes.put(index.name(), index);
            }
        }
        return List.copyOf(indexes.values());
    }

    private Predicate<Item> isStillThere() {
        Map<AttributeValue, List<Branch>> byPartition = new HashMap<>();
        branches.forEach(branch -> byPartition
                .computeIfAbsent(branch.key().partition(), partition -> new ArrayList<>())
                .add(branch));
        Set<String> partitionKeys = new HashSet<>();
        branches.forEach(branch -> partitionKeys.add(branch.schema().partition().name()));
        return item -> partitionKeys.stream()
                .map(item::get)
                .filter(Objects::nonNull)
                .flatMap(partition -> byPartition.getOrDefault(partition, List.of()).stream())
                .anyMatch(branch -> branch.holds(item));
    }

    /**
     * Whether an item may be reached by two branches: they read different indexes, or share a partition key value and are
     * not ranges that lie apart.
     */
    private static boolean overlap(List<Branch> branches) {
        if (branches.size() < 2) {
            return false;
        }
        String index = branches.get(0).target();
        Map<AttributeValue, List<Branch>> partitions = new HashMap<>();
        for (Branch branch : branches) {
            List<Branch> others = partitions.computeIfAbsent(branch.key().partition(), key -> new ArrayList<>(1));
            if (!branch.target().equals(index) || !others.stream().allMatch(branch::isApartFrom)) {
                return true;
            }
            others.add(branch);
        }
        return false;
    }
}
