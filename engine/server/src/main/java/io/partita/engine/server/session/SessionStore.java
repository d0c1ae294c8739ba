package io.partita.engine.server.session;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.DirectTable;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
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
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.session.InProcessEndpoint;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.VersionFence;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.FenceCheck;
import io.partita.engine.server.protocol.Observer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The store of a user's sessions. Reads and writes that {@link DirectAccess} allows go straight to the server's store, and are logged and
 * counted as their requests would be. Every other call takes the way of a request, whose operation decides and words the refusal.
 */
final class SessionStore extends ForwardingStore {
    /** The failures that are ordinary answers to a write. */
    private static final Set<ErrorCode> ANSWERS =
            EnumSet.of(ErrorCode.CONDITIONAL_CHECK_FAILED, ErrorCode.DUPLICATE_ITEM, ErrorCode.TRANSACTION_CANCELED);

    /** A store that refuses later than this has made attempts of its own. */
    private static final long PROMPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A commit cannot move to another node, so it outlasts a change of leader here. */
    private static final int COMMIT_ATTEMPTS = 3;

    private final ItemStore store;
    private final SessionEntrance.Tables tables;
    private final Supplier<Origin> origins;
    private final InProcessEndpoint.StoreProvider stores;
    private final boolean isSingleServer;

    private final Set<Snapshot> snapshots = ConcurrentHashMap.newKeySet();

    /** Who makes the calls, and who is told of them. */
    record Origin(
            Authentication.Admission admission,
            InetSocketAddress peer,
            Observer observer,
            StandingRights rights,
            PermittedTables permitted) {
        void observe(String operation, Authentication.Caller caller, long began, @Nullable ServiceException failure) {
            observer.answered(
                    new Observer.Exchange(null, peer, operation, caller.name(), 0, System.nanoTime() - began, failure));
        }
    }

    SessionStore(
            ItemStore requests,
            SessionEntrance.Tables tables,
            Supplier<Origin> origins,
            InProcessEndpoint.StoreProvider stores) {
        super(requests);
        this.store = tables.store();
        this.tables = tables;
        this.origins = origins;
        this.stores = stores;

        this.isSingleServer = store.capabilities().isEmbedded();
    }

    @Override
    public Capabilities capabilities() {
        return isSingleServer ? super.capabilities().inSingleServer() : super.capabilities();
    }

    @Override
    public DatabaseSettings databaseSettings(String tablePrefix) {
        return store.databaseSettings(tablePrefix);
    }

    @Override
    public CatalogWatch catalogWatch() {
        return store.catalogWatch();
    }

    @Override
    public GetResponse get(GetRequest request) {
        return call("GetItem", access -> access.allows(request), () -> store.get(request), () -> super.get(request));
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return call(
                "BatchGetItem",
                access -> access.allows(request),
                () -> store.batchGet(request),
                () -> super.batchGet(request));
    }

    @Override
    public @Nullable DirectTable direct(String table) {
        Origin origin = origins.get();
        return isSingleServer ? origin.permitted().find(table, origin) : null;
    }

    @Override
    public Page query(QueryRequest request) {
        return call("Query", access -> access.allows(request), () -> store.query(request), () -> super.query(request));
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return call(
                "SearchVectors",
                access -> access.allows(request),
                () -> store.search(request),
                () -> super.search(request));
    }

    @Override
    public Page scan(ScanRequest request) {
        // Most databases have no views or no types, and each definition asks for them.
        boolean isAbsent = SystemTable.extendsCatalog(request.table()) && isMissing(request.table());
        Optional<Page> page = call(
                "Scan",
                access -> access.allows(request),
                () -> isAbsent ? Optional.empty() : Optional.of(store.scan(request)),
                () -> Optional.of(super.scan(request)));
        return page.orElseThrow(() -> missing(request.table()));
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return change(
                DirectAccess.action(request).operation(),
                access -> access.allows(request, false),
                () -> store.write(request),
                () -> super.write(request));
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        CallLimit.current().check();
        String header = stores.fence();
        return call(
                "WriteItems",
                access -> access.allowsEach(writes, false) && (header == null || new FenceCheck(store).holds(header)),
                () -> {
                    List<WriteOutcome> outcomes = finished(() -> store.writeEach(writes));
                    return header == null ? outcomes : withRetries(writes, outcomes);
                },
                () -> super.writeEach(writes));
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return change(
                "BatchWriteItem",
                access -> access.allows(request),
                () -> store.batchWrite(request),
                () -> super.batchWrite(request));
    }

    /** The long change of a table relies on the retries of a request to outlast a change of leader. The order of its writes does not matter. */
    private List<WriteOutcome> withRetries(List<WriteRequest> writes, List<WriteOutcome> first) {
        int[] refused = IntStream.range(0, first.size())
                .filter(i -> first.get(i) instanceof WriteOutcome.Failed failed
                        && failed.failure().code() == ErrorCode.UNAVAILABLE)
                .toArray();
        List<WriteOutcome> again =
                super.writeEach(Arrays.stream(refused).mapToObj(writes::get).toList());
        List<WriteOutcome> outcomes = new ArrayList<>(first);
        for (int i = 0; i < refused.length; i++) {
            outcomes.set(refused[i], again.get(i));
        }
        return outcomes;
    }

    /** A request spells the same writes differently. With a unique token, the store knows a repeated commit whichever way it takes. */
    @Override
    public Consumed commit(TransactWriteRequest asked) {
        RequestToken token = asked.token();
        TransactWriteRequest request = token == null || token.isUnique()
                ? asked
                : new TransactWriteRequest(
                                asked.writes(),
                                RequestToken.unique(
                                        UUID.nameUUIDFromBytes(token.text().getBytes(StandardCharsets.UTF_8))),
                                asked.reads())
                        .publishing(asked.publication());
        for (int attempt = 1; ; attempt++) {
            try {
                return change(
                        DirectAccess.TRANSACTION,
                        access -> access.allows(request),
                        () -> store.commit(request),
                        () -> super.commit(request));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.UNAVAILABLE || attempt == COMMIT_ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    /** A snapshot of a cluster takes the way of a request, so that its lease ends it if this node dies. */
    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        return call(
                "OpenSnapshot",
                access -> capabilities().snapshots() == Snapshot.Support.LOCAL && access.allows(request),
                () -> {
                    Snapshot snapshot = store.openSnapshot(request);
                    snapshots.add(snapshot);
                    return snapshot;
                },
                () -> super.openSnapshot(request));
    }

    /** This needs no right, because each of its reads is checked as any other. */
    @Override
    public <T> @Nullable T readOptimistically(Function<Snapshot, @Nullable T> reading) {
        return store.readOptimistically(reading);
    }

    /** The draft of a session ends with it, even if its key is revoked. */
    @Override
    public DraftAnswer draft(DraftRequest request) {
        return request.step() == DraftRequest.Step.END
                ? store.draft(request)
                : call(
                        "StepDraft",
                        access -> access.allows(request),
                        () -> store.draft(request),
                        () -> super.draft(request));
    }

    @Override
    public TableDescription describeTable(String table) {
        boolean isFork = ForkName.isFork(table);
        Optional<TableDescription> found = call(
                "DescribeTable",
                access -> isFork
                        ? access.allowsOnFork(Action.DESCRIBE_TABLE, table)
                        : isSingleServer && access.ofDefinitions().allowsPlainDescription(table),
                () -> isMissing(table) ? Optional.empty() : Optional.of(fenced(store.describeTable(table))),
                () -> Optional.of(super.describeTable(table)));
        return found.orElseThrow(() -> missing(table));
    }

    /** Only its draft can change a fork. */
    private TableDescription fenced(TableDescription table) {
        return ForkName.isFork(table.name()) ? table : withFence(table);
    }

    /** A single server knows all its tables. */
    private boolean isMissing(String table) {
        return isSingleServer && store.knownDefinition(table) == null;
    }

    private static StoreException missing(String table) {
        return new StoreException(
                ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: Table: " + table + " not found");
    }

    @Override
    public List<String> listTables() {
        return call(
                "ListTables",
                access -> access.ofDefinitions().allowsListing(),
                () -> tables.states()
                        .listForDriver(origins.get().admission().caller().get().permission(), tables.resources()),
                super::listTables);
    }

    @Override
    public TableDescription createTable(TableDefinition table) {
        return change(
                "CreateTable",
                access -> isSingleServer && access.ofDefinitions().allowsCreation(table),
                () -> store.createTable(table),
                () -> super.createTable(table));
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return change(
                update instanceof TableUpdate.Alter ? "AlterSchema" : "UpdateTable",
                access -> isSingleServer && access.ofDefinitions().allows(update),
                () -> fenced(store.updateTable(update)),
                () -> super.updateTable(update));
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        // The locks of a session end with it, even if its key is revoked.
        return !request.step().takes()
                ? store.lock(request)
                : call(
                        "LockItems",
                        access -> access.allows(request),
                        () -> store.lock(request),
                        () -> super.lock(request));
    }

    @Override
    public void release(Snapshot snapshot) {
        if (snapshots.remove(snapshot)) {
            store.release(snapshot);
        } else {
            super.release(snapshot);
        }
    }

    private <T> T change(
            String operation, Predicate<DirectAccess> isAllowed, Supplier<T> direct, Supplier<T> asRequest) {
        CallLimit.current().check();

        String header = stores.fence();
        // In a cluster, the long change of a table relies on the retries that a request gives each write.
        boolean passes = header == null || (isSingleServer && new FenceCheck(store).holds(header));
        return passes ? call(operation, isAllowed, () -> finished(direct), asRequest) : asRequest.get();
    }

    /** As over a network, a write that has begun is finished even if its statement is cancelled, and a defect leaves its outcome unknown. */
    private static <T> T finished(Supplier<T> write) {
        try {
            return CallLimit.none().apply(write::get);
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.INTERNAL
                    ? new StoreException(ErrorCode.UNKNOWN_OUTCOME, String.valueOf(failure.getMessage()), failure)
                    : failure;
        }
    }

    private <T> T call(String operation, Predicate<DirectAccess> isAllowed, Supplier<T> direct, Supplier<T> asRequest) {
        Origin origin = origins.get();
        Authentication.Caller caller;
        try {
            caller = origin.admission().caller().get();
        } catch (ServiceException revoked) {
            return asRequest.get();
        }
        if (isAllowed.test(new DirectAccess(tables, caller.permission(), origin.rights()))) {
            long began = System.nanoTime();
            try {
                T answer = direct.get();
                origin.observe(operation, caller, began, null);
                return answer;
            } catch (StoreException failure) {
                if (isFinal(failure.code(), System.nanoTime() - began)) {
                    origin.observe(operation, caller, began, ServiceException.of(failure));
                    throw failure;
                }
            }
        }
        return asRequest.get();
    }

    /** After any other failure, the call gets the retries and the words of a request. */
    private static boolean isFinal(ErrorCode code, long nanos) {
        return ANSWERS.contains(code)
                || code == ErrorCode.UNKNOWN_OUTCOME
                || (code == ErrorCode.UNAVAILABLE && nanos > PROMPT_NANOS);
    }

    /** Adds the fence that a request would give a description. A session needs it, because another client may take over its change. */
    private TableDescription withFence(TableDescription table) {
        TableDescription.SchemaStatus status = table.schemaStatus();
        VersionFence fence = new VersionFence(
                table.name(),
                status.version(),
                stores::behindFence,
                () -> store.describeTable(table.name()).schemaStatus().version());
        return new TableDescription(
                table.definition(),
                table.status(),
                table.version(),
                table.created(),
                table.size(),
                table.indexes(),
                new TableDescription.SchemaStatus(status.version(), status.guardsWrites(), status.fault(), fence));
    }
}
