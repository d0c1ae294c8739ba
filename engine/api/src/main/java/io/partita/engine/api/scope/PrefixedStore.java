package io.partita.engine.api.scope;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.DirectTable;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.capacity.HotKey;
import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.api.capacity.PartitionUse;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.region.RegionReplica;
import io.partita.engine.api.region.Regions;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a store whose names begin with a prefix, under the rest of their names. No call reaches another table, which is why it does
 * not extend a forwarding store. Messages of failures have the whole names. Closing it leaves the store open.
 */
public final class PrefixedStore implements ItemStore {
    private final ItemStore store;
    private final TablePrefix prefix;

    public PrefixedStore(ItemStore store, TablePrefix prefix) {
        this.store = store;
        this.prefix = prefix;
    }

    /** Returns the store itself for an empty prefix. */
    public static ItemStore of(ItemStore store, String prefix) {
        return prefix.isEmpty() ? store : new PrefixedStore(store, new TablePrefix(prefix));
    }

    /** The tables of a store under a further prefix. */
    static ItemStore below(ItemStore store, String more) {
        return store instanceof PrefixedStore outer ? of(outer.store, outer.prefix.text() + more) : of(store, more);
    }

    TablePrefix prefix() {
        return prefix;
    }

    @Override
    public GetResponse get(GetRequest request) {
        return store.get(prefix.stored(request));
    }

    @Override
    public Pending<GetResponse> begin(GetRequest request) {
        return store.begin(prefix.stored(request));
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return store.begin(prefix.stored(request));
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return store.batchGet(new BatchGetRequest(
                prefix.stored(request.table()),
                request.keys(),
                request.projection(),
                request.consistent(),
                request.snapshot()));
    }

    @Override
    public @Nullable DirectTable direct(String table) {
        return store.direct(prefix.stored(table));
    }

    @Override
    public Page query(QueryRequest request) {
        return store.query(prefix.stored(request));
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return store.search(request.withTable(prefix.stored(request.table())));
    }

    @Override
    public Page scan(ScanRequest request) {
        return store.scan(prefix.stored(request));
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return store.count(prefix.stored(table), index, consistent);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        return store.count(prefix.stored(table), index, snapshot);
    }

    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        return store.openSnapshot(prefix.stored(request));
    }

    @Override
    public <T> @Nullable T readOptimistically(Function<Snapshot, @Nullable T> reading) {
        return store.readOptimistically(reading);
    }

    @Override
    public void renew(Snapshot snapshot) {
        store.renew(snapshot);
    }

    @Override
    public void release(Snapshot snapshot) {
        store.release(snapshot);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return store.write(prefix.stored(request));
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        BatchWriteResponse response = store.batchWrite(new BatchWriteRequest(
                request.writes().stream().map(prefix::stored).toList()));
        return new BatchWriteResponse(
                response.unprocessed().stream().map(prefix::shown).toList(), response.consumed());
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return store.writeEach(writes.stream().map(prefix::stored).toList());
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return store.transactWrite(prefix.stored(request));
    }

    @Override
    public DraftAnswer draft(DraftRequest request) {
        return store.draft(prefix.stored(request));
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        return store.lock(request.with(request.step(), prefix.stored(request.locks())));
    }

    @Override
    public ActivityReport activity(ActivityRequest request) {
        return store.activity(request.withLocks(prefix.stored(request.locks())));
    }

    @Override
    public boolean settle(RequestToken token) {
        return store.settle(token);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return store.commit(prefix.stored(request));
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        return store.transactGet(new TransactGetRequest(
                request.reads().stream().map(prefix::stored).toList()));
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        return prefix.shown(store.createTable(prefix.stored(definition)));
    }

    @Override
    public TableDescription describeTable(String table) {
        return prefix.shown(store.describeTable(prefix.stored(table)));
    }

    @Override
    public TableDescription describeKeys(String table) {
        return prefix.shown(store.describeKeys(prefix.stored(table)));
    }

    @Override
    public TableDefinition definition(String table) {
        return prefix.shown(store.definition(prefix.stored(table)));
    }

    @Override
    public CatalogWatch catalogWatch() {
        return new PrefixedWatch(store.catalogWatch(), prefix);
    }

    @Override
    public @Nullable TableDefinition knownDefinition(String table) {
        TableDefinition known = store.knownDefinition(prefix.stored(table));
        return known == null ? null : prefix.shown(known);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return prefix.shown(store.updateTable(prefix.stored(update)));
    }

    @Override
    public TimeToLive timeToLive(String table) {
        return store.timeToLive(prefix.stored(table));
    }

    @Override
    public List<String> attachments(String table) {
        return store.attachments(prefix.stored(table));
    }

    @Override
    public Streams streams() {
        return new PrefixedStreams(store.streams(), prefix);
    }

    @Override
    public Backups backups() {
        return new PrefixedBackups(store.backups(), prefix);
    }

    @Override
    public DatabaseSettings databaseSettings(String tablePrefix) {
        return store.databaseSettings(prefix.stored(tablePrefix));
    }

    @Override
    public Children children(ChildrenRequest request) {
        return store.children(
                new ChildrenRequest(prefix.stored(request.table()), prefix.stored(request.parent()), request.key()));
    }

    @Override
    public List<Item> visibleViews(String table) {
        return store.visibleViews(prefix.stored(table));
    }

    @Override
    public @Nullable TableStatistics statistics(StatisticsRequest request) {
        return store.statistics(
                new StatisticsRequest(prefix.stored(request.table()), request.known(), request.renews()));
    }

    @Override
    public CallerRights rights(@Nullable String table) {
        return store.rights(table == null ? null : prefix.stored(table));
    }

    @Override
    public Capacity capacity() {
        Capacity capacity = store.capacity();
        return new Capacity() {
            @Override
            public CapacityReport describe(String table) {
                return capacity.describe(prefix.stored(table));
            }

            @Override
            public List<HotKey> hotKeys(String table) {
                return capacity.hotKeys(prefix.stored(table));
            }

            @Override
            public List<PartitionUse> partitions(String table) {
                return capacity.partitions(prefix.stored(table));
            }

            @Override
            public List<NodeReport> nodes() {
                return capacity.nodes();
            }
        };
    }

    @Override
    public Regions regions() {
        Regions regions = store.regions();
        return new Regions() {
            @Override
            public List<RegionReplica> replicas(String table) {
                return regions.replicas(prefix.stored(table));
            }

            @Override
            public byte[] exchange(String table, byte[] message) {
                return regions.exchange(prefix.stored(table), message);
            }
        };
    }

    @Override
    public void deleteTable(String table) {
        store.deleteTable(prefix.stored(table));
    }

    @Override
    public void ping() {
        store.ping();
    }

    @Override
    public List<String> listTables() {
        return store.listTables().stream()
                .filter(prefix::covers)
                .map(prefix::shown)
                .toList();
    }

    @Override
    public Capabilities capabilities() {
        return store.capabilities();
    }

    @Override
    public void close() {
        // The store belongs to the caller that opened it.
    }
}
