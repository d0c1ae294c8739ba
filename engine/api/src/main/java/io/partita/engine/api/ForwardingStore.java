package io.partita.engine.api;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.backup.Archive;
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
 * Forwards every call but {@link #direct} to another store, also those with a default. So a subclass that overrides {@link #write} does not
 * see the writes of {@link #writeEach} or {@link #begin(WriteRequest)}.
 */
public abstract class ForwardingStore implements ItemStore {
    final ItemStore delegate;

    protected ForwardingStore(ItemStore delegate) {
        this.delegate = delegate;
    }

    @Override
    public GetResponse get(GetRequest request) {
        return delegate.get(request);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return delegate.batchGet(request);
    }

    /** Offers none, because its reads would bypass those of a subclass. A {@link ReadThroughStore} offers them. */
    @Override
    public @Nullable DirectTable direct(String table) {
        return null;
    }

    @Override
    public Page query(QueryRequest request) {
        return delegate.query(request);
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return delegate.search(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        return delegate.scan(request);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return delegate.count(table, index, consistent);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        return delegate.count(table, index, snapshot);
    }

    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        return delegate.openSnapshot(request);
    }

    @Override
    public <T> @Nullable T readOptimistically(Function<Snapshot, @Nullable T> reading) {
        return delegate.readOptimistically(reading);
    }

    @Override
    public void renew(Snapshot snapshot) {
        delegate.renew(snapshot);
    }

    @Override
    public void release(Snapshot snapshot) {
        delegate.release(snapshot);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return delegate.write(request);
    }

    @Override
    public Pending<GetResponse> begin(GetRequest request) {
        return delegate.begin(request);
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return delegate.begin(request);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return delegate.batchWrite(request);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return delegate.writeEach(writes);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return delegate.transactWrite(request);
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        return delegate.lock(request);
    }

    @Override
    public DraftAnswer draft(DraftRequest request) {
        return delegate.draft(request);
    }

    @Override
    public boolean settle(RequestToken token) {
        return delegate.settle(token);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return delegate.commit(request);
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        return delegate.transactGet(request);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        return delegate.createTable(definition);
    }

    @Override
    public TableDescription describeTable(String table) {
        return delegate.describeTable(table);
    }

    @Override
    public TableDescription describeKeys(String table) {
        return delegate.describeKeys(table);
    }

    @Override
    public TableDefinition definition(String table) {
        return delegate.definition(table);
    }

    @Override
    public CatalogWatch catalogWatch() {
        return delegate.catalogWatch();
    }

    @Override
    public @Nullable TableDefinition knownDefinition(String table) {
        return delegate.knownDefinition(table);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return delegate.updateTable(update);
    }

    @Override
    public TimeToLive timeToLive(String table) {
        return delegate.timeToLive(table);
    }

    @Override
    public List<String> attachments(String table) {
        return delegate.attachments(table);
    }

    @Override
    public Streams streams() {
        return delegate.streams();
    }

    @Override
    public Backups backups() {
        return delegate.backups();
    }

    @Override
    public DatabaseSettings databaseSettings(String tablePrefix) {
        return delegate.databaseSettings(tablePrefix);
    }

    @Override
    public Children children(ChildrenRequest request) {
        return delegate.children(request);
    }

    @Override
    public List<Item> visibleViews(String table) {
        return delegate.visibleViews(table);
    }

    @Override
    public @Nullable TableStatistics statistics(StatisticsRequest request) {
        return delegate.statistics(request);
    }

    @Override
    public CallerRights rights(@Nullable String table) {
        return delegate.rights(table);
    }

    @Override
    public Capacity capacity() {
        return delegate.capacity();
    }

    @Override
    public Regions regions() {
        return delegate.regions();
    }

    @Override
    public Mirrors mirrors() {
        return delegate.mirrors();
    }

    @Override
    public Archive archive() {
        return delegate.archive();
    }

    @Override
    public void deleteTable(String table) {
        delegate.deleteTable(table);
    }

    @Override
    public List<String> listTables() {
        return delegate.listTables();
    }

    @Override
    public void ping() {
        delegate.ping();
    }

    @Override
    public Capabilities capabilities() {
        return delegate.capabilities();
    }

    @Override
    public void close() {
        delegate.close();
    }

    @Override
    public ActivityReport activity(ActivityRequest request) {
        return delegate.activity(request);
    }

    @Override
    public ActivitySource shareActivity(ActivitySource own) {
        return delegate.shareActivity(own);
    }
}
