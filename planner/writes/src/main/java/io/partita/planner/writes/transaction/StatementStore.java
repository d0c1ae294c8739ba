package io.partita.planner.writes.transaction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.access.TableHandle;
import io.partita.planner.queries.access.UndoingStore;
import io.partita.planner.queries.spill.ImageFile;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.OwnEntries;
import io.partita.planner.writes.transaction.item.SeenAttributes;
import io.partita.planner.writes.transaction.item.StoredItems;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.TrackedItems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store as one statement of a transaction has it. It reads what the transaction had written when the statement began, so that an
 * UPDATE never finds its own results; it writes to the transaction. Its cursors may be read when the transaction is over.
 */
public final class StatementStore implements UndoingStore {
    private final ItemStore store;
    private final Transaction transaction;
    private final Savepoint begin;
    private final TrackedItems before;
    private final StatementWrites writes;

    /** The tables that the draft owned when the statement began. */
    private final Set<String> owned;

    private final AtomicBoolean hasRead = new AtomicBoolean();

    /** A cursor goes on with these definitions after the transaction has altered or dropped their tables. */
    private final Map<String, TableDefinition> definitions = new ConcurrentHashMap<>();

    /** The pages of one read need the same entries, which are then found once. */
    private volatile @Nullable RangeRead lastRead;

    /** @param request the read without its options */
    private record RangeRead(Object request, SeenAttributes seen, Projection projection, MergedRead merged) {}

    /** @param begin the state of the transaction when the statement began */
    StatementStore(ItemStore store, Transaction transaction, Savepoint begin, StatementWrites writes) {
        this.store = store;
        this.transaction = transaction;
        this.begin = begin;
        this.before = begin.items();
        this.writes = writes;
        this.owned = transaction.owned();
    }

    public StatementWrites writes() {
        return writes;
    }

    private TableDefinition planned(String table) {
        TableDefinition known = definitions.get(table);
        if (known == null || !transaction.owns(table)) {
            known = transaction.items().tables().current(table);
            definitions.put(table, known);
        }
        return known;
    }

    private void beforeRead() {
        if (!begin.blindWrites().isEmpty() && hasRead.compareAndSet(false, true)) {
            transaction.items().pinWritesBefore(begin);
        }
    }

    // ---- reads by key ----

    @Override
    public GetResponse get(GetRequest request) {
        beforeRead();
        ItemId id = new ItemId(request.table(), request.key());
        if (!isKept(id)) {
            return handle(request.table(), request.snapshot())
                    .get(request.key(), request.projection(), request.consistent());
        }
        StoredItems stored = transaction.reads().stored();
        Item item = kept(id, SeenAttributes.of(null, request.projection()), stored);
        return new GetResponse(item == null ? null : request.projection().apply(item), stored.takeConsumed());
    }

    /** Opens a table below the transaction. A cursor that outlasts a SERIALIZABLE transaction stays in its snapshot. */
    private TableHandle handle(String table, @Nullable Snapshot asked) {
        Snapshot state = isChecked(table) ? transaction.reads().snapshotOfKeys() : null;
        return state == null
                ? TableHandle.open(below(asked), table, asked)
                : TableHandle.open(transaction.shared(), table, state);
    }

    /** Whether the reads of a table are those of a SERIALIZABLE transaction. */
    private boolean isChecked(String table) {
        return transaction.reads().checksReads() && !owned.contains(table);
    }

    /** A draft knows only the snapshots that were opened through it. */
    private ItemStore below(@Nullable Snapshot asked) {
        return transaction.reads().hasSnapshot(asked) ? transaction.shared() : store;
    }

    /** Whether the transaction answers for the item, and not the store. */
    private boolean isKept(ItemId id) {
        return isWritten(id) || (isChecked(id.table()) && transaction.reads().keepsReadsOf(id.table()));
    }

    private boolean isWritten(ItemId id) {
        TrackedItem own = before.get(id);
        return own != null && own.isWritten();
    }

    /** The item of which {@link #isKept} is true; what is shown of it is checked when the transaction commits. */
    private @Nullable Item kept(ItemId id, SeenAttributes attributes, StoredItems stored) {
        TrackedItem own = before.get(id);
        Item item = own != null && own.isWritten() ? ImageFile.loaded(own.after()) : repeated(id, stored);
        transaction.items().show(id, attributes);
        return item;
    }

    /** The item as the transaction has read it first. */
    private @Nullable Item repeated(ItemId id, StoredItems stored) {
        TrackedItem known = transaction.items().tracked(id);
        if (known == null) {
            known = transaction.items().trackRead(TrackedItem.read(id, stored.take(id)));
        }
        // A later statement may have replaced it without reading it, while this one's rows were still being fetched.
        return known.isRead() ? known.before() : stored.take(id);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        beforeRead();
        List<PrimaryKey> others = new ArrayList<>(request.keys());
        others.removeIf(key -> isKept(new ItemId(request.table(), key)));
        if (others.size() == request.keys().size()) {
            return handle(request.table(), request.snapshot())
                    .getEach(request.keys(), request.projection(), request.consistent());
        }
        KeySchema schema = planned(request.table()).key();
        StoredItems stored = transaction.reads().stored();
        Map<PrimaryKey, Item> found = kept(request, Set.copyOf(others), schema, stored);
        BatchGetResponse rest = others.isEmpty()
                ? new BatchGetResponse(List.of(), List.of(), Consumed.NOTHING)
                : handle(request.table(), request.snapshot())
                        .getEach(
                                others,
                                MergedRead.withKeys(request.projection(), OwnEntries.names(schema)),
                                request.consistent());
        rest.items().forEach(item -> found.put(KeyValues.of(schema, item), item));
        List<Item> items = request.keys().stream()
                .map(found::get)
                .filter(Objects::nonNull)
                .map(request.projection()::apply)
                .toList();
        return new BatchGetResponse(
                items, rest.unprocessed(), stored.takeConsumed().plus(rest.consumed()));
    }

    /** Those items of a batch that the transaction answers for and that are there. */
    private Map<PrimaryKey, Item> kept(
            BatchGetRequest request, Set<PrimaryKey> others, KeySchema schema, StoredItems stored) {
        List<ItemId> ids = request.keys().stream()
                .filter(key -> !others.contains(key))
                .map(key -> new ItemId(request.table(), key))
                .toList();
        List<PrimaryKey> unknown = ids.stream()
                .filter(id -> !isWritten(id) && transaction.items().tracked(id) == null)
                .map(ItemId::key)
                .toList();
        stored.fetch(request.table(), schema, unknown);
        Map<PrimaryKey, Item> found = new HashMap<>();
        for (ItemId id : ids) {
            Item item = kept(id, SeenAttributes.of(null, request.projection()), stored);
            if (item != null) {
                found.put(id.key(), item);
            }
        }
        return found;
    }

    // ---- reads of ranges ----

    @Override
    public Page query(QueryRequest request) {
        beforeRead();

        if (!before.writes(request.table())) {
            return stored(request);
        }
        return merged(request.withOptions(ReadOptions.DEFAULT), request.options(), () -> merged(request))
                .page(request.options(), options -> stored(request.withOptions(options)));
    }

    /** A page as the store has it. The commit of a SERIALIZABLE transaction checks it. */
    private Page stored(QueryRequest asked) {
        return isChecked(asked.table())
                ? transaction
                        .reads()
                        .snapshotOfRanges(asked.table())
                        .read(asked.withOptions(asked.options().reducedBy(null).in(null)))
                : below(asked.options().snapshot()).query(asked);
    }

    private Page stored(ScanRequest asked) {
        return isChecked(asked.table())
                ? transaction
                        .reads()
                        .snapshotOfRanges(asked.table())
                        .read(asked.withOptions(asked.options().reducedBy(null).in(null)))
                : below(asked.options().snapshot()).scan(asked);
    }

    private MergedRead merged(QueryRequest request) {
        String table = request.table();
        IndexDefinition index = index(table, request.index());
        OwnEntries entries = entries(
                table,
                index,
                request.options(),
                written(table, index, request.key().partition()));
        List<Item> own = entries.matching(
                request.key(), request.ascending(), request.options().projection());
        return merged(table, entries, own, entries.order(request.ascending()));
    }

    /** The written items that may have a value as the partition key of a table or index. */
    private List<TrackedItem> written(String table, @Nullable IndexDefinition index, AttributeValue partition) {
        String attribute =
                index != null && index.isGlobal() ? index.key().partition().name() : null;
        boolean isNewIndex = attribute != null
                && !transaction.items().tables().indexed(table).contains(attribute);
        return isNewIndex ? before.written(table, null, null) : before.written(table, attribute, partition);
    }

    /** The written items that a scan or range may find. */
    private List<TrackedItem> candidates(ScanRequest request) {
        String table = request.table();
        IndexDefinition index = index(table, request.index());
        KeyCondition collection =
                request.collection(index == null ? planned(table).key() : index.key());
        return collection == null ? before.written(table, null, null) : written(table, index, collection.partition());
    }

    /** The keys of all items that the transaction has written follow the stored matches, without scores. */
    @Override
    public SearchResponse search(SearchRequest request) {
        beforeRead();
        String table = request.table();
        if (isChecked(table)) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, "A commit cannot check an approximate search");
        }
        SearchResponse stored = store.search(request);
        if (!before.writes(table)) {
            return stored;
        }
        KeySchema key = planned(table).key();
        Stream<SearchResponse.Match> own = before.written(table, null, null).stream()
                .map(item -> SearchResponse.Match.unseen(key.itemOf(item.id().key())));
        return new SearchResponse(
                Stream.concat(stored.matches().stream(), own).toList(), stored.bytes(), stored.isBackfilling());
    }

    @Override
    public Page scan(ScanRequest request) {
        beforeRead();

        if (!before.writes(request.table())) {
            return stored(request);
        }
        // The first segment has what the transaction has written.
        MergedRead merged = request.segment() == 0
                ? merged(
                        request.withOptions(ReadOptions.DEFAULT),
                        request.options(),
                        () -> merged(request, candidates(request)))
                : merged(request, List.of());
        Function<ReadOptions, Page> read = options -> stored(request.withOptions(options));
        MaskedScan masked = mayMask(request)
                ? MaskedScan.of(
                        merged.schema(),
                        before.written(request.table(), null, null),
                        merged.own(),
                        request.options().filter())
                : null;
        return masked == null ? merged.page(request.options(), read) : masked.page(request.options(), read);
    }

    /** The filter of a mask may be too long for a request through a network. */
    private boolean mayMask(ScanRequest request) {
        ReadOptions options = request.options();
        return options.reduction() != null
                && options.limit() == 0
                && request.range() == null
                && !PagePosition.of(options.startKey()).isStoreEnded()
                && !isChecked(request.table())
                && store.capabilities().hasItemsInProcess();
    }

    private MergedRead merged(ScanRequest request, List<TrackedItem> written) {
        OwnEntries entries =
                entries(request.table(), index(request.table(), request.index()), request.options(), written);
        OrderedRange range = request.range();
        if (range != null) {
            return merged(
                    request.table(),
                    entries,
                    entries.within(range, request.options().projection()),
                    entries.order(range));
        }
        return merged(request.table(), entries, entries.all(request.options().projection()), null);
    }

    private MergedRead merged(Object request, ReadOptions options, Supplier<MergedRead> merging) {
        SeenAttributes seen = SeenAttributes.of(options);
        RangeRead read = lastRead;
        if (read == null
                || !read.request().equals(request)
                || !read.seen().equals(seen)
                || !read.projection().equals(options.projection())) {
            read = new RangeRead(request, seen, options.projection(), merging.get());
            lastRead = read;
        }
        return read.merged();
    }

    private MergedRead merged(String table, OwnEntries entries, List<Item> own, @Nullable Comparator<Item> order) {
        return new MergedRead(
                planned(table).key(), entries.keyNames(), key -> isWritten(new ItemId(table, key)), own, order);
    }

    private @Nullable IndexDefinition index(String table, @Nullable String name) {
        return name == null
                ? null
                : planned(table)
                        .index(name)
                        .orElseThrow(() ->
                                StoreException.validation("The table does not have the specified index: " + name));
    }

    /** The entries of written items that a read meets. The commit then checks what the read looks at. */
    private OwnEntries entries(
            String table, @Nullable IndexDefinition index, ReadOptions options, List<TrackedItem> written) {
        SeenAttributes attributes = SeenAttributes.of(options);
        written.forEach(item -> transaction.items().show(item.id(), attributes));
        return new OwnEntries(planned(table), index, written);
    }

    /** Unknown as soon as the transaction has written to the table: the store's number is then another one. */
    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return isCounted(table) ? store.count(table, index, consistent) : OptionalLong.empty();
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        return isCounted(table) ? below(snapshot).count(table, index, snapshot) : OptionalLong.empty();
    }

    private boolean isCounted(String table) {
        beforeRead();
        return !isChecked(table) && !before.writes(table);
    }

    // ---- writes ----

    @Override
    public WriteResponse write(WriteRequest request) {
        writes.lock(List.of(request));
        return writes.write(request, transaction.reads().stored());
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        return writes.writeEach(requests);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        Consumed consumed = Consumed.NOTHING;
        for (WriteRequest write : request.writes()) {
            consumed = consumed.plus(write(write).consumed());
        }
        return new BatchWriteResponse(List.of(), consumed);
    }

    // ---- tables ----

    @Override
    public TableDescription createTable(TableDefinition definition) {
        throw noDefinitions();
    }

    @Override
    public TableDescription describeTable(String table) {
        return store.describeTable(table);
    }

    @Override
    public TableDefinition definition(String table) {
        return store.definition(table);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        throw noDefinitions();
    }

    @Override
    public TimeToLive timeToLive(String table) {
        return store.timeToLive(table);
    }

    /** They have only what is committed. */
    @Override
    public Streams streams() {
        return store.streams();
    }

    @Override
    public void deleteTable(String table) {
        throw noDefinitions();
    }

    /** Callers commit before they define anything. */
    private static StoreException noDefinitions() {
        return new StoreException(ErrorCode.NOT_SUPPORTED, "tables cannot be changed in a transaction");
    }

    @Override
    public List<String> listTables() {
        return store.listTables();
    }

    @Override
    public Capabilities capabilities() {
        return store.capabilities();
    }

    /** Does nothing: the store is not the statement's. */
    @Override
    public void close() {}
}
