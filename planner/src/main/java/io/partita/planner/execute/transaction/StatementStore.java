package io.partita.planner.execute.transaction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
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
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.execute.read.KeyValues;
import io.partita.planner.execute.read.UndoingStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The store as one statement of a transaction has it. It reads what the transaction had written when the statement began, so that an
 * UPDATE never finds its own results; it writes to the transaction. Its cursors may be read when the transaction is over.
 */
final class StatementStore implements UndoingStore {
    private final ItemStore store;
    private final Transaction transaction;
    private final Map<ItemId, TrackedItem> before;
    private final StatementWrites writes;

    /** @param before the items of the transaction when the statement began */
    StatementStore(ItemStore store, Transaction transaction, Map<ItemId, TrackedItem> before, StatementOrigin origin) {
        this.store = store;
        this.transaction = transaction;
        this.before = before;
        this.writes = new StatementWrites(store, transaction, origin);
    }

    // ---- reads by key ----

    @Override
    public GetResponse get(GetRequest request) {
        ItemId id = new ItemId(request.table(), request.key());
        if (!isKept(id)) {
            return store.get(request);
        }
        StoredItems stored = new StoredItems(store);
        Item item = kept(id, SeenAttributes.of(null, request.projection()), stored);
        return new GetResponse(item == null ? null : request.projection().apply(item), stored.takeConsumed());
    }

    /** Whether the transaction answers for the item, and not the store. */
    private boolean isKept(ItemId id) {
        return isWritten(id) || (transaction.checksReads() && !transaction.hasEnded());
    }

    private boolean isWritten(ItemId id) {
        TrackedItem own = before.get(id);
        return own != null && own.isWritten();
    }

    /** The item of which {@link #isKept} is true; what is shown of it is checked when the transaction commits. */
    private @Nullable Item kept(ItemId id, SeenAttributes attributes, StoredItems stored) {
        TrackedItem own = before.get(id);
        Item item = own != null && own.isWritten() ? own.after() : repeated(id, stored);
        transaction.show(id, attributes);
        return item;
    }

    /** The item as the transaction has read it first. */
    private @Nullable Item repeated(ItemId id, StoredItems stored) {
        TrackedItem known = transaction.tracked(id);
        if (known == null) {
            known = transaction.trackRead(TrackedItem.read(id, stored.take(id)));
        }
        // A later statement may have replaced it without reading it, while this one's rows were still being fetched.
        return known.isRead() ? known.before() : stored.take(id);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        List<PrimaryKey> others = new ArrayList<>(request.keys());
        others.removeIf(key -> isKept(new ItemId(request.table(), key)));
        if (others.size() == request.keys().size()) {
            return store.batchGet(request);
        }
        KeySchema schema = transaction.definition(request.table()).key();
        StoredItems stored = new StoredItems(store);
        Map<PrimaryKey, Item> found = kept(request, schema, stored);
        BatchGetResponse rest = others.isEmpty()
                ? new BatchGetResponse(List.of(), List.of(), Consumed.NOTHING)
                : store.batchGet(new BatchGetRequest(
                        request.table(),
                        others,
                        MergedRead.withKeys(request.projection(), OwnEntries.names(schema)),
                        request.consistent()));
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
    private Map<PrimaryKey, Item> kept(BatchGetRequest request, KeySchema schema, StoredItems stored) {
        List<ItemId> ids = request.keys().stream()
                .map(key -> new ItemId(request.table(), key))
                .filter(this::isKept)
                .toList();
        List<PrimaryKey> unknown = ids.stream()
                .filter(id -> !isWritten(id) && transaction.tracked(id) == null)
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
        requireRangesAllowed(request.table());
        OwnEntries entries = entries(request.table(), request.index());
        List<TrackedItem> written = written(request.table());
        if (request.index() == null) {
            written = written.stream()
                    .filter(item ->
                            item.id().key().partition().equals(request.key().partition()))
                    .toList();
        }
        if (written.isEmpty()) {
            return store.query(request);
        }
        show(written, request.options());
        List<Item> own = entries.matching(
                request.key(), request.ascending(), request.options().projection());
        return new MergedRead(
                        transaction.definition(request.table()).key(),
                        entries.keyNames(),
                        keys(written),
                        own,
                        entries.order(request.ascending()))
                .page(request.options(), options -> store.query(request.withOptions(options)));
    }

    /** The first segment has what the transaction has written. */
    @Override
    public Page scan(ScanRequest request) {
        requireRangesAllowed(request.table());
        List<TrackedItem> written = written(request.table());
        if (written.isEmpty()) {
            return store.scan(request);
        }
        show(written, request.options());
        OwnEntries entries = entries(request.table(), request.index());
        List<Item> own = request.segment() == 0 ? entries.all(request.options().projection()) : List.of();
        return new MergedRead(
                        transaction.definition(request.table()).key(), entries.keyNames(), keys(written), own, null)
                .page(request.options(), options -> store.scan(request.withOptions(options)));
    }

    private void requireRangesAllowed(String table) {
        if (transaction.checksReads() && !transaction.hasEnded()) {
            throw TransactionRefusals.notPossible(
                    "a SERIALIZABLE transaction reads items by their whole key only, because those can be"
                            + " checked when it commits, and this statement reads more of table \"" + table
                            + "\": give the whole key in WHERE, or take READ_COMMITTED");
        }
    }

    private OwnEntries entries(String table, @Nullable String index) {
        TableDefinition definition = transaction.definition(table);
        IndexDefinition read = index == null
                ? null
                : definition
                        .index(index)
                        .orElseThrow(() ->
                                StoreException.validation("The table does not have the specified index: " + index));
        return new OwnEntries(definition, read, written(table));
    }

    private List<TrackedItem> written(String table) {
        return before.values().stream()
                .filter(item -> item.isWritten() && item.id().table().equals(table))
                .toList();
    }

    private static Set<PrimaryKey> keys(List<TrackedItem> items) {
        return items.stream().map(item -> item.id().key()).collect(Collectors.toUnmodifiableSet());
    }

    private void show(List<TrackedItem> items, ReadOptions options) {
        SeenAttributes attributes = SeenAttributes.of(options);
        items.forEach(item -> transaction.show(item.id(), attributes));
    }

    /** Unknown as soon as the transaction has written to the table: the store's number is then another one. */
    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return transaction.checksReads() || !written(table).isEmpty()
                ? OptionalLong.empty()
                : store.count(table, index, consistent);
    }

    // ---- writes ----

    @Override
    public WriteResponse write(WriteRequest request) {
        return writes.write(request, new StoredItems(store));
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
