package io.partita.engine.remote;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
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
import io.partita.engine.api.session.SessionDialler;
import io.partita.engine.api.session.SessionLink;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.remote.backup.RemoteBackups;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.item.BatchWrites;
import io.partita.engine.remote.item.ConcurrentWrites;
import io.partita.engine.remote.item.ExactCounts;
import io.partita.engine.remote.item.FailedConditions;
import io.partita.engine.remote.item.RemoteDrafts;
import io.partita.engine.remote.item.RemoteItemReads;
import io.partita.engine.remote.item.RemoteItemWrites;
import io.partita.engine.remote.item.RemoteLocks;
import io.partita.engine.remote.item.RemotePageReads;
import io.partita.engine.remote.item.RemoteSearches;
import io.partita.engine.remote.item.RemoteSnapshots;
import io.partita.engine.remote.item.RemoteTransactions;
import io.partita.engine.remote.item.WritePages;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.stream.RemoteStreams;
import io.partita.engine.remote.table.BackedUpSchemas;
import io.partita.engine.remote.table.Backoff;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.RemoteActivity;
import io.partita.engine.remote.table.RemoteRegions;
import io.partita.engine.remote.table.RemoteTableControl;
import io.partita.engine.remote.table.TableAttachments;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A store behind an endpoint. Every call is a request, or a few; nothing is read ahead, and nothing is remembered but
 * the keys and schema versions of tables, the tags that it has just written, its open snapshots, and what the endpoint can do.
 */
final class RemoteStore implements ItemStore, SessionDialler {
    /** Of independent writes at a time: what one caller may have of the connections. */
    private static final int WRITE_PARALLELISM = 16;

    private final Nodes nodes;
    private final ExecutorService workers;
    private final EndpointProbe probe;
    private final RemoteItemReads items;
    private final RemotePageReads pages;
    private final RemoteSearches searches;
    private final ExactCounts counts;
    private final RemoteItemWrites writes;
    private final BatchWrites batches;
    private final WritePages independent;
    private final RemoteTransactions transactions;
    private final RemoteSnapshots snapshots;
    private final RemoteDrafts drafts;
    private final RemoteTableControl tables;
    private final Streams streams;
    private final RemoteBackups backups;
    private final Regions regions;

    /**
     * @param workers runs independent writes; it is shut down with this store
     * @param backoff between looks at a table that is being changed
     */
    RemoteStore(Nodes nodes, ExecutorService workers, Backoff backoff, LongSupplier nanoTime, String schemaPrefix) {
        this.nodes = nodes;
        this.workers = workers;
        this.probe = new EndpointProbe(nodes);
        KnownKeys knownKeys = new KnownKeys(RemoteTableControl.definitions(nodes));
        this.tables = new RemoteTableControl(nodes, knownKeys, probe, backoff, nanoTime, schemaPrefix);
        this.items = new RemoteItemReads(nodes, knownKeys);
        this.searches = new RemoteSearches(nodes);
        this.pages = new RemotePageReads(nodes, knownKeys, probe);
        this.counts = new ExactCounts(nodes, probe);
        this.writes = new RemoteItemWrites(
                nodes, knownKeys, new FailedConditions(items, knownKeys, probe), tables.recentSchemas());
        this.batches = new BatchWrites(nodes, knownKeys);
        this.independent = new WritePages(
                nodes,
                knownKeys,
                probe,
                tables.recentSchemas(),
                new ConcurrentWrites(writes, knownKeys, workers, WRITE_PARALLELISM));
        this.transactions = new RemoteTransactions(nodes, knownKeys, probe, pages, tables.recentSchemas());
        this.drafts = new RemoteDrafts(nodes, probe, knownKeys);
        this.snapshots = new RemoteSnapshots(nodes, probe, nanoTime);
        this.streams = new RemoteStreams(nodes, probe);
        this.regions = new RemoteRegions(nodes, probe);
        this.backups =
                new RemoteBackups(nodes, probe, backoff, new BackedUpSchemas(nodes, backoff, schemaPrefix, this));
    }

    @Override
    public CatalogWatch catalogWatch() {
        return new CatalogWatch() {
            @Override
            public long version() {
                return nodes.catalogVersion();
            }

            @Override
            public boolean indexesAnswerForGuards() {
                return probe.hasIndexedGuards();
            }
        };
    }

    @Override
    public GetResponse get(GetRequest request) {
        snapshots.check(request.snapshot());
        return items.get(request);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        snapshots.check(request.snapshot());
        return items.batchGet(request);
    }

    @Override
    public Page query(QueryRequest request) {
        snapshots.check(request.options().snapshot());
        return pages.query(request);
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return searches.search(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        snapshots.check(request.options().snapshot());
        return pages.scan(request);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return counts.count(table, index, consistent, null);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        snapshots.check(snapshot);
        return counts.count(table, index, false, snapshot);
    }

    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        return snapshots.open(request);
    }

    @Override
    public void release(Snapshot snapshot) {
        snapshots.release(snapshot);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return writes.write(request);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return batches.write(request);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        return independent.write(requests);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return transactions.write(request);
    }

    @Override
    public DraftAnswer draft(DraftRequest request) {
        return drafts.answer(request);
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        return new RemoteLocks(nodes, probe).answer(request);
    }

    @Override
    public boolean settle(RequestToken token) {
        return transactions.settle(token);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return transactions.commit(request);
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        return transactions.get(request);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        return tables.create(definition);
    }

    @Override
    public TableDescription describeTable(String table) {
        return tables.describe(table);
    }

    @Override
    public TableDescription describeKeys(String table) {
        return tables.describeKeys(table);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return tables.update(update);
    }

    @Override
    public TimeToLive timeToLive(String table) {
        return tables.timeToLive(table);
    }

    @Override
    public List<String> attachments(String table) {
        return TableAttachments.of(nodes, table);
    }

    @Override
    public Streams streams() {
        return streams;
    }

    @Override
    public DatabaseSettings databaseSettings(String tablePrefix) {
        return tables.databaseSettings(tablePrefix);
    }

    @Override
    public Children children(ChildrenRequest request) {
        return tables.children(request);
    }

    @Override
    public List<Item> visibleViews(String table) {
        return tables.visibleViews(table);
    }

    @Override
    public @Nullable TableStatistics statistics(StatisticsRequest request) {
        return tables.statistics(request);
    }

    @Override
    public CallerRights rights(@Nullable String table) {
        return tables.rights(table);
    }

    @Override
    public Capacity capacity() {
        return tables.capacity();
    }

    @Override
    public Regions regions() {
        return regions;
    }

    @Override
    public Backups backups() {
        return backups;
    }

    @Override
    public void deleteTable(String table) {
        backups.beforeDrop(table);
        tables.delete(table);
    }

    @Override
    public List<String> listTables() {
        return tables.list();
    }

    @Override
    public void ping() {
        tables.ping();
    }

    @Override
    public boolean mayHaveSessions() {
        return nodes.areDirect();
    }

    @Override
    public @Nullable SessionLink dial(String protocol, String tablePrefix) {
        return nodes.dial(protocol, tablePrefix);
    }

    @Override
    public void prefer(String tablePrefix, DatabaseHome home) {
        nodes.prefer(tablePrefix, home);
    }

    @Override
    public Capabilities capabilities() {
        return probe.get();
    }

    @Override
    public void close() {
        snapshots.close();
        workers.shutdown();
        nodes.close();
    }

    @Override
    public ActivityReport activity(ActivityRequest request) {
        return RemoteActivity.of(nodes, probe, request);
    }
}
