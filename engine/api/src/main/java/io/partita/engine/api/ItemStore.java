package io.partita.engine.api;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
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
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one door to stored items, shaped like the operations of the DynamoDB protocol. The embedded engine,
 * a cluster and any DynamoDB endpoint stand behind it and behave alike; one contract test is run against
 * all of them.
 *
 * <p>Every method may be called by any number of threads at once and blocks until it has its answer. A
 * write that returns is durable, as far as the store is. Every failure is a {@link StoreException}.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_Operations_Amazon_DynamoDB.html">API
 * reference</a>.
 */
public interface ItemStore extends AutoCloseable {

    GetResponse get(GetRequest request);

    BatchGetResponse batchGet(BatchGetRequest request);

    /** Returns a table for reads without requests, or null if they need them: for a network, throttling, or a policy that looks at each. */
    default @Nullable DirectTable direct(String table) {
        return null;
    }

    /** One page of an item collection; at most 1 MB of items is evaluated. */
    Page query(QueryRequest request);

    /** One page of a segment; at most 1 MB of items is evaluated. */
    Page scan(ScanRequest request);

    /**
     * The items of a vector index that are nearest to a vector, as they are now. Amazon's indexes lag behind their tables; Partita's have every acknowledged write.
     *
     * @throws StoreException VALIDATION if the request does not fit the index
     */
    default SearchResponse search(SearchRequest request) {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no vector indexes");
    }

    /**
     * How many items a table or index has, if the store keeps an exact count, which costs nothing. It is the number that scanning all
     * of it would find.
     *
     * @param index null for the table itself
     * @param consistent as of a scan
     * @return empty if the items have to be scanned
     */
    default OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return OptionalLong.empty();
    }

    /** The same number in a snapshot. */
    default OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        return OptionalLong.empty();
    }

    /**
     * Opens a snapshot, which the caller has to {@link #release}.
     *
     * @throws StoreException NOT_SUPPORTED unless {@link Capabilities#snapshots} says so
     */
    default Snapshot openSnapshot(SnapshotRequest request) {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no snapshots");
    }

    /**
     * Reads one committed state without opening a snapshot, which the engine can do at less cost. The store checks the reads afterwards, and
     * may repeat the reading a few times if a write has overtaken them.
     *
     * @param reading names its argument as the snapshot of each read. It may see a mix of states, so it must have no effects. It returns null to give up
     * @return the result of a reading that saw one state, with all writes that were acknowledged before the call; or null if the caller needs a snapshot
     */
    default <T> @Nullable T readOptimistically(Function<Snapshot, @Nullable T> reading) {
        return null;
    }

    /** Starts the lease of a snapshot again, if it is still open. It does not wait. */
    default void renew(Snapshot snapshot) {}

    /** Ends a snapshot, if it is still open. It does not wait. */
    default void release(Snapshot snapshot) {}

    /**
     * Puts, updates or deletes one item.
     *
     * @throws StoreException CONDITIONAL_CHECK_FAILED if the condition was false; nothing was changed then
     */
    WriteResponse write(WriteRequest request);

    /**
     * Begins what {@link #get} does, for callers who have other things to do than to wait for it. Only a store whose {@link
     * Capabilities#asynchronous} says so ever does more than to refuse.
     */
    default Pending<GetResponse> begin(GetRequest request) {
        return Pending.refused();
    }

    /** Begins what {@link #write} does, as {@link #begin(GetRequest)} does. */
    default Pending<WriteResponse> begin(WriteRequest request) {
        return Pending.refused();
    }

    BatchWriteResponse batchWrite(BatchWriteRequest request);

    /**
     * Does writes that have nothing to do with each other, of any kind and on any tables: each has its own condition
     * and its own outcome, and the failure of one does not keep the others from being done. Writes on one item happen
     * in their order; otherwise any order may be seen. A store makes them together as cheaply as it can; this one
     * makes them one after another.
     *
     * <p>It never throws a {@link StoreException}: what keeps all of them from being done is the outcome of each.
     *
     * @param writes any number of them; a caller that wants to stop in between sends them in several calls
     * @return as many outcomes, in the order of the writes
     */
    default List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        List<WriteOutcome> outcomes = new ArrayList<>(writes.size());
        for (WriteRequest write : writes) {
            try {
                outcomes.add(new WriteOutcome.Done(write(write)));
            } catch (StoreException failure) {
                outcomes.add(new WriteOutcome.Failed(failure));
            }
        }
        return outcomes;
    }

    /**
     * Does several writes, all of them or none, serializably with every other write and every read of one item.
     *
     * @throws StoreException TRANSACTION_CANCELED if a write was refused, with {@link StoreException#reasons}; nothing was changed then.
     *     TRANSACTION_IN_PROGRESS or TOKEN_MISMATCH if the token belongs to another request. NOT_SUPPORTED unless {@link
     *     Capabilities#transactions} says so
     */
    default TransactWriteResponse transactWrite(TransactWriteRequest request) {
        throw noTransactions();
    }

    /**
     * Does what {@link #transactWrite} does, with the same tokens and failures, up to {@link
     * Capabilities#transactionLimit}.
     *
     * @return the capacity that all writes have consumed
     */
    default Consumed commit(TransactWriteRequest request) {
        return transactWrite(request).consumed();
    }

    /**
     * Returns whether the commit with a {@linkplain RequestToken#unique unique} token has happened. If not, the store refuses it from now on.
     * Both hold for as long as the store knows tokens.
     *
     * @throws StoreException TRANSACTION_IN_PROGRESS while it is undecided; NOT_SUPPORTED except on Partita's engine
     */
    default boolean settle(RequestToken token) {
        throw noTransactions();
    }

    /**
     * Reads several items as they were at one moment.
     *
     * @return as many answers, in the order of the reads
     * @throws StoreException TRANSACTION_CANCELED if an item is being written by a transaction; NOT_SUPPORTED as above
     */
    default List<GetResponse> transactGet(TransactGetRequest request) {
        throw noTransactions();
    }

    /**
     * Takes, awaits or ends locks.
     *
     * @throws StoreException NOT_SUPPORTED except on Partita's engine
     */
    default LockAnswer lock(LockRequest request) {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no queues of locks");
    }

    /**
     * Takes a step of a draft.
     *
     * @throws StoreException NOT_SUPPORTED except on Partita's engine
     */
    default DraftAnswer draft(DraftRequest request) {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no forks of tables");
    }

    private StoreException noTransactions() {
        return new StoreException(
                ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no transactions of several items");
    }

    /**
     * Creates a table and waits until it can be used.
     *
     * @throws StoreException RESOURCE_IN_USE if there is one of this name
     */
    TableDescription createTable(TableDefinition definition);

    /**
     * What there is to say of a table.
     *
     * @throws StoreException RESOURCE_NOT_FOUND if there is none of this name
     */
    TableDescription describeTable(String table);

    /**
     * As {@link #describeTable}, but tags and declared columns may be missing. At an endpoint they are another request,
     * of which it takes only a few in a second.
     */
    default TableDescription describeKeys(String table) {
        return describeTable(table);
    }

    /**
     * The definition of a table for those who are about to use its items. Where tables are kept by another process it may be as it
     * was a moment ago, which costs less than {@link #describeTable}, and which the operation that it is for finds out.
     *
     * @throws StoreException RESOURCE_NOT_FOUND
     */
    default TableDefinition definition(String table) {
        return describeTable(table).definition();
    }

    /** The {@link #definition} of a table, if it is known without asking anybody; otherwise null, whether or not there is one. */
    default @Nullable TableDefinition knownDefinition(String table) {
        return null;
    }

    /** Shows when definitions have changed. The result serves as long as the store does. */
    default CatalogWatch catalogWatch() {
        return CatalogWatch.NONE;
    }

    /** Changes a table and waits until the change can be used. */
    TableDescription updateTable(TableUpdate update);

    /**
     * When the items of a table expire.
     *
     * @throws StoreException RESOURCE_NOT_FOUND
     */
    default TimeToLive timeToLive(String table) {
        return TimeToLive.NONE;
    }

    /**
     * What an endpoint keeps for a table beside its definition, so that a new table of that definition would lack it. Each entry is
     * a phrase for a message, such as "a resource policy".
     */
    default List<String> attachments(String table) {
        return List.of();
    }

    /** The rights of the caller on a table, or with null those that the caller's own policies give on any table. */
    default CallerRights rights(@Nullable String table) {
        return CallerRights.UNKNOWN;
    }

    /** The settings of the database whose tables have a prefix. Every caller may know them, and they cost no capacity. */
    default DatabaseSettings databaseSettings(String tablePrefix) {
        return DatabaseSettings.OF_OTHER_STORE;
    }

    /** What a Partita server shows of a child table to a caller who may not read its schema record. Other stores show nothing. */
    default Children children(ChildrenRequest request) {
        return Children.NONE;
    }

    /** Those items of a table of views that a Partita server shows to a caller who may not scan it. */
    default List<Item> visibleViews(String table) {
        return List.of();
    }

    /**
     * The statistics of a table, which cost no capacity. The engine renews them after enough changes, those of a large table in the background.
     *
     * @return null while there are none yet
     * @throws StoreException NOT_SUPPORTED except on Partita's engine; ACCESS_DENIED unless the caller may read the whole table by every key
     */
    default @Nullable TableStatistics statistics(StatisticsRequest request) {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " keeps no statistics");
    }

    /**
     * Asks about the sessions of a server or cluster, as far as the caller's policies allow.
     *
     * @throws StoreException NOT_SUPPORTED unless the store is a client of a Partita server
     */
    default ActivityReport activity(ActivityRequest request) {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no sessions");
    }

    /** Lets the other nodes of a cluster ask the registry of this process, and returns the registries of all. */
    default ActivitySource shareActivity(ActivitySource own) {
        return own;
    }

    /** The streams of all tables. */
    default Streams streams() {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no streams");
    }

    /** The backups of all tables. */
    default Backups backups() {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no backups");
    }

    /** The capacity of all tables, and its use. */
    default Capacity capacity() {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " reports no capacity");
    }

    /** The global tables of a server, a cluster or an endpoint. */
    default Regions regions() {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, RefusalTexts.NO_REGIONS);
    }

    /** The mirrors of an engine in this process. */
    default Mirrors mirrors() {
        throw new StoreException(
                ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no mirrors in this process");
    }

    /** The archive of an engine in this process. */
    default Archive archive() {
        throw new StoreException(
                ErrorCode.NOT_SUPPORTED, capabilities().endpoint() + " has no archive in this process");
    }

    /** Drops a table with its indexes and items. */
    void deleteTable(String table);

    /** The names of all tables, in order. */
    List<String> listTables();

    /** Makes one small request, and throws as {@link #listTables} does if it fails. */
    default void ping() {
        listTables();
    }

    Capabilities capabilities();

    /** Releases what this store holds; waits for writes under way. A second call does nothing. */
    @Override
    void close();
}
