package io.partita.engine.partitions.routing;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.DirectTable;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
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
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.lock.ItemBridge;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.draft.Drafts;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.snapshot.Cut;
import io.partita.engine.partitions.routing.snapshot.Snapshots;
import io.partita.engine.partitions.routing.write.IndependentWrites;
import io.partita.engine.partitions.routing.write.ItemWrites;
import io.partita.engine.partitions.routing.write.WriteProposals;
import io.partita.engine.partitions.transaction.Coordinator;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The store whose items lie in partitions. Safe for any number of threads; every failure is a StoreException. */
public final class RoutedStore implements ItemStore {
    private final ItemReads itemReads;
    private final PageReads pageReads;
    private final VectorSearches searches;
    private final ItemWrites itemWrites;
    private final IndependentWrites independentWrites;
    private final TransactionWrites transactionWrites;
    private final TransactionReads transactionReads;
    private final Snapshots snapshots;
    private final Streams streams;
    private final Coordinator coordinator;
    private final TableControl tables;
    private final RoutedWatch watch;
    private final Drafts drafts;
    private final PublishingCommit publishing;
    private final RoutedLocks locks;

    /**
     * The store of some replica sets.
     *
     * @param freshIndexes whether a read of a global index waits, for a while, until it has taken in the writes before it
     * @param coordinator commits transactions of the same replica sets
     * @param snapshotIds numbers that no client can guess
     *
     */
    public RoutedStore(
            CatalogSource catalog,
            ReplicaSets sets,
            boolean freshIndexes,
            Coordinator coordinator,
            TableControl tables,
            LongSupplier snapshotIds) {
        Tables named = new Tables(catalog);
        WriteProposals proposals = new WriteProposals(sets);
        this.snapshots = new Snapshots(named, sets, snapshotIds, tables::now, coordinator);
        this.itemReads = new ItemReads(named, sets, snapshots);
        this.pageReads = new PageReads(named, sets, snapshots, freshIndexes, coordinator.isAlone());
        this.searches = new VectorSearches(named, sets);
        this.itemWrites = new ItemWrites(named, proposals);
        this.independentWrites = new IndependentWrites(named, proposals, itemWrites, coordinator.isAlone());
        this.transactionWrites =
                new TransactionWrites(named, sets, coordinator, new RangeValidation(named, snapshots, pageReads));
        this.coordinator = coordinator;
        this.transactionReads = new TransactionReads(named, sets);
        this.tables = tables;
        this.watch = tables.watch();
        this.drafts = new Drafts(catalog.all(), watch.changes(), sets, tables::now, coordinator.isAlone());
        this.streams = new StreamReads(named, sets, drafts);
        this.publishing = new PublishingCommit(
                drafts,
                new TransactionWrites(
                        drafts.tables, sets, coordinator, new RangeValidation(named, snapshots, pageReads)),
                watch,
                coordinator.isAlone());
        this.locks = new RoutedLocks(
                named, sets, coordinator, this, table -> tables.mayHaveItems(table, coordinator.isAlone()));
    }

    @Override
    public GetResponse get(GetRequest request) {
        return itemReads.get(request);
    }

    @Override
    public Pending<GetResponse> begin(GetRequest request) {
        return itemReads.begin(request);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return itemReads.batchGet(request);
    }

    @Override
    public @Nullable DirectTable direct(String table) {
        return coordinator.isAlone() ? itemReads.direct(table) : null;
    }

    /** Throws if {@link #batchGet} would refuse the request as a whole. */
    public void check(BatchGetRequest request) {
        itemReads.checked(request);
    }

    @Override
    public Page query(QueryRequest request) {
        return pageReads.query(request);
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return searches.search(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        return pageReads.scan(request);
    }

    /**
     * Reads a page of a table in a cut, whichever table has its name by now.
     *
     * @param table from a catalog that is not older than the cut
     */
    public Page scan(Table table, Cut cut, @Nullable Item startKey) {
        return pageReads.scan(table, cut, startKey);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return pageReads.count(table, index, consistent);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        return pageReads.count(table, index, snapshot);
    }

    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        return snapshots.open(request);
    }

    /** Opens a snapshot of the items of some tables at a time or after it. The caller releases it. */
    public Cut cut(Collection<Integer> tableIds, long earliest, Duration lease) {
        return snapshots.cut(tableIds, earliest, true, lease);
    }

    /** The same, but it is also the state of one moment if clocks differ. */
    public Cut cutAtOneMoment(Collection<Integer> tableIds, long earliest, Duration lease) {
        return snapshots.cut(tableIds, earliest, false, lease);
    }

    @Override
    public <T> @Nullable T readOptimistically(Function<Snapshot, @Nullable T> reading) {
        return snapshots.optimistically(reading);
    }

    @Override
    public void renew(Snapshot snapshot) {
        snapshots.renew(snapshot);
    }

    @Override
    public void release(Snapshot snapshot) {
        snapshots.release(snapshot);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        Lock taken = ItemBridge.takenBy(request);
        if (taken != null) {
            return locks.bridge().take(taken, (WriteRequest.Put) request, itemWrites::write);
        }
        WriteResponse response = itemWrites.write(request);
        watch.afterWrite(request);
        return response;
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return SystemTable.extendsCatalog(request.table()) || ItemBridge.takenBy(request) != null
                ? Pending.refused()
                : itemWrites.begin(request);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return batchWrite(request, this::writeEach);
    }

    /** Checks a batch, and has another store do its writes. */
    public BatchWriteResponse batchWrite(
            BatchWriteRequest request, Function<List<WriteRequest>, List<WriteOutcome>> writeEach) {
        return itemWrites.batchWrite(request, writeEach);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return independentWrites.write(writes);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return transactWrite(request, request.limit());
    }

    @Override
    public LockAnswer lock(LockRequest request) {

        return locks.answer(request);
    }

    @Override
    public DraftAnswer draft(DraftRequest request) {
        return drafts.answer(request);
    }

    @Override
    public boolean settle(RequestToken token) {
        return transactionWrites.settle(token);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return transactWrite(request, TransactionLimit.PARTITA).consumed();
    }

    public TransactWriteResponse transactWrite(TransactWriteRequest request, TransactionLimit limit) {
        if (request.publication() != null) {
            return publishing.run(request, request.publication());
        }
        TransactWriteResponse response = transactionWrites.write(request, limit);
        // A rename of a view or type is a transaction on that table alone.
        if (!request.writes().isEmpty()) {
            watch.afterWrite(request.writes().get(0));
        }
        return response;
    }

    /** Whether a transaction repeats one that was committed, or may still be. This costs a command of the log. */
    public boolean isRepeat(TransactWriteRequest request, TransactionLimit limit) {
        return transactionWrites.isRepeat(request, limit);
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        return transactionReads.get(request);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        TableDescription created = tables.create(definition);
        if (definition.name().endsWith(SystemTable.DATABASE_MARK)) {
            // Other nodes ask the metadata set for a table that they miss, but not for the settings of a database.
            watch.publish();
        }
        return created;
    }

    /** Adds a global index, and does not wait until it is filled. */
    public void beginIndex(TableUpdate.AddIndex add) {
        tables.beginIndex(add);
    }

    /** Creates the replica of a table in another region. */
    public void createReplica(TableDefinition definition, Replication replication) {
        TableDescription unused = tables.create(definition, replication);
    }

    @Override
    public TableDescription describeTable(String table) {
        return tables.describe(table);
    }

    /** Describes a table, whichever table has its name by now. */
    public TableDescription describeTable(Table table) {
        return tables.describe(table);
    }

    @Override
    public TableDefinition definition(String table) {
        Table ended = snapshots.endedFork(table);
        return ended == null ? tables.definition(table) : ended.definition();
    }

    @Override
    public DatabaseSettings databaseSettings(String tablePrefix) {
        return tables.databaseSettings(tablePrefix);
    }

    @Override
    public CatalogWatch catalogWatch() {
        return watch;
    }

    @Override
    public @Nullable TableDefinition knownDefinition(String table) {
        return tables.knownDefinition(table);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        if (update instanceof TableUpdate.SwitchStream) {
            drafts.completeStream(update.table());
        }
        return tables.update(update);
    }

    @Override
    public TimeToLive timeToLive(String table) {
        return tables.timeToLive(table);
    }

    @Override
    public Streams streams() {
        return streams;
    }

    @Override
    public void deleteTable(String table) {
        Table known = drafts.catalog.catalog().table(table);
        if (known != null && known.isRecorded()) {
            drafts.completeStream(table);
        }
        tables.drop(table);
    }

    @Override
    public List<String> listTables() {
        return tables.list();
    }

    @Override
    public Capabilities capabilities() {
        return Capabilities.ofEngine(
                coordinator.isAlone() ? Snapshot.Support.LOCAL : Snapshot.Support.DISTRIBUTED,
                FeatureLevel.OLDEST_PEER);
    }

    @Override
    public void close() {
        tables.close();
    }
}
