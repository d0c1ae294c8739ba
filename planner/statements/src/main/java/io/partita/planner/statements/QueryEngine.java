package io.partita.planner.statements;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lease.Leases;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.parser.StatementParser;
import io.partita.planner.binder.ViewDefinitionBinder;
import io.partita.planner.binder.ViewUses;
import io.partita.planner.binder.definition.sketch.RulesBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.TableUpkeep;
import io.partita.planner.catalog.constraint.RowIds;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.optimizer.compile.StatementCompiler;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.access.DatabaseStore;
import io.partita.planner.queries.access.KindredSchemaStore;
import io.partita.planner.queries.access.PatientStore;
import io.partita.planner.statements.execute.PlanExecutor;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.lock.ConnectionLocks;
import io.partita.planner.writes.lock.RowLocks;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.schema.change.ChangeRecovery;
import io.partita.planner.writes.schema.change.TableHolds;
import io.partita.planner.writes.schema.older.JournalRecovery;
import io.partita.planner.writes.send.OutdatedPlans;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.Transactions;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.commit.Resolution;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The query layer over one store: catalog, plan cache and workers, shared by all sessions. Safe to share
 * between threads. Closing it does not close the store.
 */
public final class QueryEngine implements AutoCloseable {
    private final ItemStore store;
    private final SqlCatalog catalog;
    private final Databases databases;
    private final StatementCompiler compiler;
    private final Transactions transactions;
    private final PlanExecutor executor;
    private final InstantSource clock;
    private final Workers.Pause pause;
    private final Runnable stopWorkers;
    private final Workers workers;

    /** The query layer of all clients, if this one is that of a draft. */
    private volatile @Nullable QueryEngine shared;

    /** The query layer over a store, with the system's clock and workers of its own. */
    public QueryEngine(ItemStore store) {
        this(store, null, "");
    }

    /**
     * The same for the tables with a prefix, which may be empty, and with a cache.
     *
     * @param store keeps the cache up to date, and does not read from it
     * @param cached answers the queries that are neither consistent nor part of a write or transaction; null for no cache
     */
    public QueryEngine(ItemStore store, @Nullable ItemStore cached, String prefix) {
        this(
                DatabaseStore.of(store, prefix),
                cached == null ? null : PrefixedStore.of(cached, prefix),
                Databases.of(store, prefix),
                InstantSource.system(),
                new WorkerThreads());
    }

    private QueryEngine(
            ItemStore store,
            @Nullable ItemStore cached,
            Databases databases,
            InstantSource clock,
            WorkerThreads threads) {
        this(
                store,
                cached,
                databases,
                clock,
                System::nanoTime,
                threads.workers(),
                threads::schedule,
                threads::stop,
                null);
        threads.workers().executor().execute(WarmUp::once);
    }

    /** The query layer over a store, with a clock and workers that are the caller's. It renews no leases of locks. */
    public QueryEngine(ItemStore store, InstantSource clock, Workers workers) {
        this(
                store,
                null,
                Databases.of(store, ""),
                clock,
                () -> clock.millis() * 1_000_000,
                workers,
                (delay, task) -> {},
                () -> {},
                null);
    }

    private QueryEngine(
            ItemStore impatient,
            @Nullable ItemStore cached,
            Databases databases,
            InstantSource clock,
            LongSupplier nanoTime,
            Workers workers,
            BiConsumer<Duration, Runnable> timer,
            Runnable stopWorkers,
            @Nullable Transaction ofDraft) {
        this.store = impatient;
        this.databases = databases;
        ItemStore store = new PatientStore(impatient, workers.pause());
        this.catalog = new SqlCatalog(store, clock, workers.executor(), new Upper(UUID::randomUUID, clock, nanoTime));
        this.compiler = new StatementCompiler(catalog);
        this.transactions = new Transactions(
                new KindredSchemaStore(store, catalog, false),
                table -> catalog.table(table).description(),
                new RowLocks(store, clock, timer),
                () -> UUID.randomUUID().toString(),
                workers.pause(),
                ofDraft);
        this.executor = new PlanExecutor(
                transactions,
                catalog,
                workers,
                clock,
                new CatalogTexts(catalog),
                cached == null ? null : new PatientStore(cached, workers.pause()));
        this.clock = clock;
        this.pause = workers.pause();
        this.stopWorkers = stopWorkers;
        this.workers = workers;
    }

    /** Workers that do everything in the thread of their caller. */
    public static Workers withoutThreads() {
        return new Workers(Runnable::run, 1, new WorkerThreads.Sleep());
    }

    /** Prepares a statement as {@link PreparedQuery#prepare} says. */
    public PreparedQuery prepare(String text, SessionOptions options) {
        return new PreparedQuery(() -> this, null, text, DeclaredParameters.NONE, options);
    }

    /** Begins a transaction; {@link PreparedQuery#execute(List, Execution, Transaction)} executes its statements. */
    public Transaction begin(Isolation isolation) {
        return transactions.begin(isolation);
    }

    /** A holder of advisory locks, which its connection closes. */
    public ConnectionLocks connectionLocks() {
        return new ConnectionLocks(transactions.locks(), transactions.tokens().get(), pause);
    }

    /** Sends what a transaction has come down to, as {@link Commit#send} says. */
    public void send(Commit commit, SessionOptions options) {
        send(commit, options, commit::send);
    }

    /** @param sending is given the store, and the pause before another attempt */
    void send(Commit commit, SessionOptions options, BiConsumer<ItemStore, BooleanSupplier> sending) {
        try {
            sending.accept(
                    PatientStore.forCommit(forCommit(), pause, options),
                    new Contention(pause, Execution.of(options))::pause);
        } catch (QueryException failure) {
            if (!OutdatedPlans.isRefusal(failure)) {
                throw failure;
            }
            commit.tables().forEach(catalog::invalidate);
            throw OutdatedPlans.conflict(
                    "the table "
                            + commit.tables().map(table -> '"' + table + '"').collect(Collectors.joining(" or "))
                            + " was altered or replaced after the transaction's statements were planned; nothing was committed. Run the whole transaction again, its reads included",
                    failure);
        }
        // A sample that was taken during the transaction lacks its writes.
        commit.tables().forEach(table -> catalog.wrote(table, 0));
    }

    /** Asks what became of a commit, as {@link Commit#resolve} says. */
    public Resolution resolve(Commit commit) {
        return commit.resolve(forCommit());
    }

    private ItemStore forCommit() {
        return new KindredSchemaStore(store, catalog, true);
    }

    /** The same for a commit that another process has sent, as {@link ItemStore#settle} says. */
    public Resolution settle(RequestToken token) {
        try {
            return store.settle(token) ? Resolution.COMMITTED : Resolution.NOT_COMMITTED;
        } catch (StoreException undecided) {
            return Resolution.UNKNOWN;
        }
    }

    /** Whether several items are written all or nothing. */
    public boolean hasTransactions() {
        return store.capabilities().transactions();
    }

    /** The words, in capitals, that are names only in double quotes. */
    public static Set<String> reservedWords() {
        return StatementParser.reservedWords();
    }

    public SqlCatalog catalog() {
        return catalog;
    }

    Transactions transactions() {
        return transactions;
    }

    /** Ends the changes whose owners have died. */
    public ChangeRecovery recovery(Execution execution) {
        return new ChangeRecovery(holds(transactions::newLocks), execution);
    }

    /** Holds no table yet. */
    TableHolds holds(Supplier<TransactionLocks> locks) {
        return new TableHolds(catalog, clock, workers, transactions, locks, new JournalRecovery());
    }

    /** A query layer with the same workers over the store of a draft. It needs no closing. */
    QueryEngine over(ItemStore other, Transaction ofDraft) {
        QueryEngine own = new QueryEngine(
                other,
                null,
                databases,
                clock,
                catalog.leases()::nanoTime,
                workers,
                (delay, task) -> {},
                () -> {},
                ofDraft);
        own.shared = this;
        return own;
    }

    public StatementCompiler compiler() {
        return compiler;
    }

    /** What tells statements the current time. */
    InstantSource clock() {
        return clock;
    }

    /** Waits between the attempts of a statement. */
    Workers.Pause pause() {
        return pause;
    }

    PlanExecutor executor() {
        return executor;
    }

    @Override
    public void close() {
        stopWorkers.run();
    }

    /** Gives the catalog the binder and the executor. */
    private final class Upper implements TableUpkeep {
        private final Supplier<UUID> uuids;
        private final RowIds rowIds;
        private final Leases<String> leases;

        Upper(Supplier<UUID> uuids, InstantSource time, LongSupplier nanoTime) {
            this.leases = new Leases<>(nanoTime);
            this.uuids = uuids;
            this.rowIds = new RowIds(time, uuids);
        }

        @Override
        public RowRules bind(SqlTable table) {
            return RulesBinder.bind(table, catalog, rowIds);
        }

        @Override
        public void settle(String table, TableIntent intent, SessionOptions options) {
            // Ending the change of another client is no part of a draft.
            QueryEngine ofAll = shared;
            (ofAll == null || transactions.outer().owns(table) ? executor : ofAll.executor)
                    .settle(table, intent, options);
        }

        @Override
        public Leases<String> leases() {
            return leases;
        }

        @Override
        public Databases databases() {
            return databases;
        }

        @Override
        public UUID randomUuid() {
            return uuids.get();
        }

        @Override
        public List<Column> columns(View view, SqlCatalog ofConnection) {
            return ViewDefinitionBinder.columns(view, ofConnection);
        }

        @Override
        public List<String> primaryKey(View view, SqlCatalog ofConnection) {
            return ViewDefinitionBinder.primaryKey(view, ofConnection);
        }

        @Override
        public Set<SchemaObject> uses(View view, SqlCatalog ofConnection) {
            return ViewUses.of(view, ofConnection);
        }

        @Override
        public @Nullable String sequenceOf(SqlTable table, String column) {
            return new TableSequences(table).of(column).orElse(null);
        }
    }

    /** Where a cluster keeps the colocated tables of this database. */
    public DatabaseHome home() {
        return transactions.store().catalogWatch().homeOf("");
    }
}
