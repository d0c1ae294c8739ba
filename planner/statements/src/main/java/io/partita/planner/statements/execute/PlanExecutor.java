package io.partita.planner.statements.execute;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.TableUpkeep;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.PlanAccesses;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Returned;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.ConfirmedRows;
import io.partita.planner.queries.LimitedRows;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.RowsInState;
import io.partita.planner.queries.access.DatabaseStore;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.access.UnexpiredItems;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.context.StatementScans;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.statements.inspect.PlannedScans;
import io.partita.planner.statements.inspect.ShownRows;
import io.partita.planner.statements.inspect.TableAnalysis;
import io.partita.planner.statements.inspect.advice.OrderAdvice;
import io.partita.planner.statements.inspect.explain.Actual;
import io.partita.planner.statements.inspect.explain.PlanExplanation;
import io.partita.planner.statements.inspect.forecast.Evidence;
import io.partita.planner.statements.inspect.forecast.Forecast;
import io.partita.planner.statements.inspect.forecast.StoreEvidence;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TableQueue;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.bulk.BulkTarget;
import io.partita.planner.writes.constraint.ConstrainedWrites;
import io.partita.planner.writes.schema.BackupExecutor;
import io.partita.planner.writes.schema.DatabaseExecutor;
import io.partita.planner.writes.schema.DefinitionExecutor;
import io.partita.planner.writes.schema.DefinitionLocks;
import io.partita.planner.writes.schema.ShortNames;
import io.partita.planner.writes.schema.StoredTexts;
import io.partita.planner.writes.schema.change.TableChanges;
import io.partita.planner.writes.schema.older.JournalRecovery;
import io.partita.planner.writes.schema.restore.TableAdoption;
import io.partita.planner.writes.send.OutdatedPlans;
import io.partita.planner.writes.send.WriteResult;
import io.partita.planner.writes.send.Written;
import io.partita.planner.writes.statement.QueriedItems;
import io.partita.planner.writes.statement.ReturnedRows;
import io.partita.planner.writes.statement.RowSource;
import io.partita.planner.writes.statement.StatementSteps;
import io.partita.planner.writes.statement.WriteExecutor;
import io.partita.planner.writes.transaction.LockedRows;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.Transactions;
import io.partita.planner.writes.transaction.atomic.AtomicStatement;
import io.partita.planner.writes.transaction.atomic.StatementRules;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Executes plans on a store. Safe to share between threads. */
public final class PlanExecutor {
    private final ItemStore store;
    private final SqlCatalog catalog;
    private final Workers workers;
    private final InstantSource clock;
    private final StoredTexts definitions;

    private final Transactions transactions;
    private final UnaryOperator<SqlTable> latest;
    private final Consumer<String> doubts;
    private final Map<String, Long> scanned;

    /** The store through a cache, for queries with autocommit and those of some read-only transactions; or null. */
    private final @Nullable ItemStore cached;

    /** The transaction of which the store is a statement's, or null. */
    private final @Nullable Transaction transaction;

    /**
     * An executor on the store of these transactions.
     *
     * @param clock tells EXPLAIN ANALYZE how long a statement took, and when a view is made
     */
    public PlanExecutor(
            Transactions transactions,
            SqlCatalog catalog,
            Workers workers,
            InstantSource clock,
            StoredTexts definitions,
            @Nullable ItemStore cached) {
        this.cached = cached;
        this.definitions = definitions;
        this.store = transactions.outer() == null
                ? transactions.store()
                : transactions.outer().forQueries(transactions.store());
        this.catalog = catalog;
        this.latest = catalog::latest;
        this.doubts = catalog.statistics()::doubt;
        this.scanned = new ConcurrentHashMap<>();
        this.workers = workers;
        this.clock = clock;
        this.transactions = transactions;
        this.transaction = null;
    }

    private PlanExecutor(
            PlanExecutor other, ItemStore store, @Nullable Transaction transaction, @Nullable ItemStore cached) {
        this.cached = cached;
        this.definitions = other.definitions;
        this.store = store;
        this.catalog = other.catalog;
        this.latest = other.latest;
        this.doubts = other.doubts;
        this.scanned = other.scanned;
        this.workers = other.workers;
        this.clock = other.clock;
        this.transactions = other.transactions;
        this.transaction = transaction;
    }

    public ItemStore store() {
        return store;
    }

    /** The same on a store that is laid over this one's. */
    public PlanExecutor on(ItemStore other) {
        return new PlanExecutor(this, other, transaction, null);
    }

    /** The same on the store of a statement of a transaction. */
    public PlanExecutor in(Transaction open, ItemStore statementStore) {
        return new PlanExecutor(this, statementStore, open, open.reads().mayReadStale() ? cached : null);
    }

    /**
     * Executes a plan. A plan that reads has sent its first request when this returns.
     *
     * @throws io.partita.planner.values.error.QueryException if it is refused or fails
     */
    public Outcome execute(Plan plan, Arguments arguments, Execution execution) {
        if (plan instanceof Plan.Reading reading) {
            return new Outcome.Rows(query(reading, arguments, execution, in -> QueryOpener.open(reading, catalog, in)));
        } else if (plan instanceof Plan.Writing writing) {
            return announced(
                    writing.write(),
                    execution,
                    () -> write(writing, arguments, execution, StatementRules.Step::finish));
        } else if (plan instanceof Plan.Bulk bulk) {
            return translating(() -> bulk(bulk, arguments, execution));
        } else if (plan instanceof Plan.Staged staged) {
            if (transaction == null
                    && (execution.isInDraft()
                            || staged.stages().stream().allMatch(stage -> stage.plan() instanceof Plan.Reading))) {
                return new StagedRun(this, execution).executeOneByOne(staged, arguments);
            }
            Outcome outcome = transaction == null
                    ? atomic(execution)
                            .executeInTransaction(
                                    (own, ownStore) -> in(own, ownStore).execute(staged, arguments, execution))
                    : new StagedRun(this, execution).execute(staged, arguments);
            staged.stages().forEach(stage -> noteIfCommitted(stage.plan()));
            noteIfCommitted(staged.main());
            return outcome;
        } else if (plan instanceof Plan.Locking locking) {
            return new Outcome.Rows(lock(locking, arguments, execution));
        }
        if (plan instanceof Plan.Defining defining) {
            execution.checkRunning();
            execution.meter().allowReads(Double.POSITIVE_INFINITY);
            DatabaseStore.requireCurrent(catalog.databases());
            ShortNames.check(defining, execution);
            if (defining instanceof Plan.OfBackups backups) {
                new BackupExecutor(catalog, context(store, arguments, execution, true), changes(execution))
                        .execute(backups);
                execution.withdrawAdvice();
                return new Outcome.Done();
            }
            ReadContext context =
                    context(execution.isInDraft() ? transactions.store() : store, arguments, execution, true);
            List<QueriedItems> copied = new ArrayList<>();
            DefinitionExecutor executor =
                    new DefinitionExecutor(catalog, clock, context, transactions::newLocks, definitions, filling -> {
                        QueriedItems items = new QueriedItems(
                                allRows(filling.query(), context(arguments, execution, true)), filling.attributes());
                        copied.add(items);
                        return items;
                    });
            executor.execute(defining);
            execution.withdrawAdvice();
            return copied.isEmpty()
                            || defining instanceof Plan.RefreshingView
                            || !execution.options().has(Meaning.COUNTED_COPIES)
                    ? new Outcome.Done()
                    : new Outcome.Count(copied.get(0).count());
        } else if (plan instanceof Plan.OfDatabase database) {
            new DatabaseExecutor(catalog.databases(), workers.pause(), execution).execute(database);
            return new Outcome.Done();
        } else if (plan instanceof Plan.AdvisoryLocking advisory) {
            return lockAdvisory(advisory, arguments, execution);
        } else if (plan instanceof Plan.LockingTables tables && transaction != null) {
            return translating(() -> new ExplicitLocks(transaction, workers.pause()).lock(tables, execution));
        } else if (plan instanceof Plan.TakingNumber taking) {
            return new Outcome.Rows(ListedRows.of(allRows(taking.query(), context(arguments, execution)), execution));
        } else if (plan instanceof Plan.RunningBlock) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED, "DO needs a connection; send it through JDBC or PostgreSQL's port");
        } else if (plan instanceof Plan.OfPort) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "this statement works only on PostgreSQL's port; JDBC has methods for cursors, prepared statements and properties");
        } else if (plan instanceof Plan.SettingConstraints setting) {
            return setConstraints(setting, execution);
        } else if (plan instanceof Plan.CheckingTable checking) {
            return new Outcome.Rows(ShownRows.of(
                    translating(() -> changesOf(checking.table(), execution).check(checking.table()))));
        } else if (plan instanceof Plan.Analyzing analyzing) {
            new TableAnalysis(catalog, context(transactions.store(), arguments, execution, false), clock)
                    .run(analyzing);
            return new Outcome.Done();
        } else if (plan instanceof Plan.Showing showing) {
            return new Outcome.Rows(ShownRows.of(
                    showing,
                    catalog.with(execution.options()),
                    transactions.store(),
                    definitions,
                    execution.options().dialect(),
                    clock.instant()));
        } else if (plan instanceof Plan.Describing describing) {
            return new Outcome.Rows(ShownRows.of(describing, catalog, transactions.store()));
        } else if (plan instanceof Plan.CopyingIn || plan instanceof Plan.CopyingOut) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "COPY needs a stream of rows; call copyIn or copyOut of PartitaStatement, or use the shell: a script, or \\copy");
        } else if (plan instanceof Plan.Explaining explaining) {
            return new Outcome.Rows(explain(explaining, arguments, execution));
        }
        throw new IllegalArgumentException("no plan that is executed here: " + plan);
    }

    /**
     * Executes a plan that has no rows once for each list of arguments, as if one after another, and goes on behind one
     * that fails. Writes of single items are sent many at a time.
     *
     * @return the count of each, or why it failed
     */
    public List<BatchResult> executeEach(Plan plan, List<Arguments> arguments, Execution execution) {
        if (plan instanceof Plan.Writing writing && isSentTogether(writing.write())) {
            beginWrite(writing.write(), execution);
            List<BatchResult> results = announced(
                            writing.write(),
                            execution,
                            () -> WriteExecutor.executeEach(
                                    writing.write(),
                                    forEachRow(writing.write(), execution).context(Arguments.NONE, execution),
                                    arguments,
                                    catalog.sequences()))
                    .stream()
                    .map(result -> batchResult(writing.write(), result, execution))
                    .toList();
            catalog.writes(writing.write().table().name(), results.size());
            noteIfCommitted(plan);
            return results;
        }
        List<BatchResult> results = new ArrayList<>(arguments.size());
        for (Arguments each : arguments) {
            results.add(executeOne(plan, each, execution));
        }
        return results;
    }

    private PlanExecutor forEachRow(WritePlan write, Execution execution) {
        return ConstrainedWrites.areNeeded(write)
                ? on(constrained(write, Arguments.of(List.of(), clock.instant(), execution), execution)
                        .forEachRow(transaction, direct(execution).store))
                : direct(execution);
    }

    private Outcome bulk(Plan.Bulk plan, Arguments arguments, Execution execution) {
        boolean isDryRun = plan instanceof Plan.BulkWriting write && write.isDryRun();
        if (transaction != null && (!isDryRun || transaction.hasWrites())) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_REFUSED,
                    isDryRun
                            ? "a dry run would not see the writes of this transaction; commit them first"
                            : "IN_PARTS, RATE and jobs write item by item, and no rollback undoes that; send the statement by itself, with autocommit");
        }
        PlanExecutor alone = new PlanExecutor(this, transactions.store(), null, null);
        return new BulkRun(new BulkTarget(
                        catalog,
                        alone.context(arguments, execution, true),
                        write -> alone.forEachRow(write, execution).store,
                        write -> alone.constrained(write, arguments, execution),
                        alone::written))
                .execute(plan);
    }

    private ConstrainedWrites constrained(WritePlan write, Arguments arguments, Execution execution) {
        return new ConstrainedWrites(
                write, atomic(execution), catalog, definitions::defaultsOf, context(arguments, execution, true));
    }

    private Outcome setConstraints(Plan.SettingConstraints plan, Execution execution) {
        if (transaction == null) {
            execution.warn(new Execution.Warning(
                    Execution.Warning.WITHOUT_EFFECT,
                    "SET CONSTRAINTS has no effect outside a transaction; BEGIN one first"));
        } else {
            transaction.checks().setConstraints(plan.names(), plan.defers());
        }
        return new Outcome.Done();
    }

    private AtomicStatement atomic(Execution execution) {
        return new AtomicStatement(transactions, clock, workers.pause(), execution);
    }

    private BatchResult batchResult(WritePlan write, WriteResult result, Execution execution) {
        if (result instanceof WriteResult.Success && result.written().items() == 0) {
            try {
                execution.readCheck().afterRead(null);
            } catch (QueryException outdated) {
                return new BatchResult.Failed(outdated);
            }
        }
        Returned returned = write.returned();
        return returned != null && result instanceof WriteResult.Success
                ? new BatchResult.Returned(ReturnedRows.of(
                        result.written().images(), returned, write.table(), context(Arguments.NONE, execution)))
                : BatchResult.of(result);
    }

    private TableChanges changes(Execution execution) {
        return new TableChanges(catalog, clock, upkeep(execution), transactions::newLocks, new JournalRecovery());
    }

    /** The same for one table, which is adopted first if it has just been restored. */
    private TableChanges changesOf(String table, Execution execution) {
        TableChanges changes = changes(execution);
        new TableAdoption(catalog, upkeep(execution), changes).adoptIfMarked(table);
        return changes;
    }

    private ReadContext upkeep(Execution execution) {
        return context(transactions.store(), Arguments.of(List.of(), clock.instant(), execution), execution, true);
    }

    /** Does what {@link TableUpkeep#settle} says. */
    public void settle(String table, TableIntent intent, SessionOptions options) {
        translating(() -> {
            changesOf(table, Execution.of(options)).settle(table, intent);
            return table;
        });
    }

    private static <T> T translating(Supplier<T> requests) {
        try {
            return requests.get();
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** Whether the executions of a batch go to the store together. A RETURNING that computes needs the arguments of each. */
    public static boolean isSentTogether(WritePlan write) {
        return WriteExecutor.isSingle(write) && !write.computesReturned();
    }

    private BatchResult executeOne(Plan plan, Arguments arguments, Execution execution) {
        try {
            return BatchResult.of(execute(plan, arguments, execution));
        } catch (QueryException failure) {
            return new BatchResult.Failed(failure);
        }
    }

    private ReadContext context(Arguments arguments, Execution execution) {
        return context(arguments, execution, false);
    }

    private ReadContext context(Arguments arguments, Execution execution, boolean isOfWrite) {
        return context(
                execution.options().hidesExpired() ? new UnexpiredItems(store, catalog, clock.instant()) : store,
                arguments,
                execution,
                isOfWrite);
    }

    private ReadContext context(ItemStore read, Arguments arguments, Execution execution, boolean isOfWrite) {
        return new ReadContext(
                read,
                workers,
                arguments,
                execution,
                new StatementScans(execution.options().scanLimitUnits(), latest, doubts, scanned),
                isOfWrite,
                ReadState.CURRENT);
    }

    /** Opens the rows of a SELECT. One that may read from the cache sees no snapshot. */
    private RowCursor query(
            Plan.Reading query, Arguments arguments, Execution execution, Function<ReadContext, RowCursor> opening) {
        boolean isCached = cached != null
                && query.accesses().all().stream()
                        .noneMatch(access -> Objects.requireNonNullElse(
                                access.consistent(), execution.options().consistentReads()));
        return isCached
                ? opening.apply(new PlanExecutor(this, cached, null, null).context(arguments, execution))
                : rows(query, context(arguments, execution), opening);
    }

    /** Opens the rows of a query in the state that it has to see. */
    private RowCursor rows(Plan.Reading query, ReadContext context, Function<ReadContext, RowCursor> opening) {
        ReadState ofRows = state(query.accesses(), context);
        ReadState state = transaction == null ? ofRows : transaction.items().keepingItems(ofRows);
        return RowsInState.open(state, () -> ConfirmedRows.open(context.in(state), opening));
    }

    private RowCursor allRows(Plan.Reading query, ReadContext context) {
        return rows(query, context, in -> QueryOpener.openAll(query, catalog, in));
    }

    private ReadState state(PlanAccesses accesses, ReadContext context) {
        SessionOptions options = context.execution().options();
        Capabilities capabilities = store.capabilities();
        boolean hasSnapshots = options.transactions().hasSnapshots(capabilities);
        boolean isNeeded =
                hasSnapshots && ReadState.isNeeded(capabilities, accesses.all(), options, context.isOfWrite());
        Transaction reader = transaction == null ? transactions.outer() : transaction;
        if (reader != null && reader.reads().readsEarlierState(isNeeded)) {
            for (TableAccess access : accesses.all()) {
                access.path()
                        .targets()
                        .forEach(target -> reader.reads().checkColumns(target, catalog, context.execution()));
            }
        }
        if (!hasSnapshots) {
            return ReadState.CURRENT;
        }

        ReadState shared = reader == null ? null : reader.reads().sharedState(isNeeded);
        if (shared != null) {
            // The snapshot of the transaction lacks the rows of its draft.
            return transactions.outer() != null
                            && accesses.indexes().keySet().stream().anyMatch(reader::owns)
                    ? ReadState.ofStatement(transactions.store(), accesses, options.transactions())
                            .closing(shared::close)
                    : shared;
        }
        return isNeeded
                ? ReadState.ofStatement(transactions.store(), accesses, options.transactions())
                : ReadState.CURRENT;
    }

    /** With autocommit, the locks end with the statement. */
    private RowCursor lock(Plan.Locking plan, Arguments arguments, Execution execution) {
        if (transaction != null) {
            // Each run of the query has its own scans, and a state with the locks that were taken before it.
            Function<Demand, RowCursor> query = demand -> rows(
                    plan.query(),
                    context(arguments, execution, true),
                    in -> new LimitedRows(QueryOpener.open(plan.query(), demand, catalog, in), 0, demand.items()));
            return new LockedRows(plan, query, transaction, context(arguments, execution, true)).open();
        } else if (transactions.outer() != null) {
            return in(transactions.outer(), store).lock(plan, arguments, execution);
        }

        Transaction own = transactions.begin(Isolation.READ_COMMITTED);
        try {
            return own.execute(
                    "",
                    false,
                    execution.options().transactions(),
                    unused -> in(own, store).lock(plan, arguments, execution));
        } finally {
            own.discard();
        }
    }

    private Outcome lockAdvisory(Plan.AdvisoryLocking plan, Arguments arguments, Execution execution) {
        if (plan.isOfTransaction() && plan.takesLocks()) {
            if (transaction == null) {
                return atomic(execution)
                        .executeInTransaction(
                                (own, ownStore) -> in(own, ownStore).lockAdvisory(plan, arguments, execution));
            }
            execution.holdLocksIn(new ExplicitLocks(transaction, workers.pause()));
        }
        return new Outcome.Rows(ListedRows.of(allRows(plan.query(), context(arguments, execution)), execution));
    }

    /** Whether writes wait for the locks of tables although they lock no rows. */
    private boolean locksOnlyTables(Execution execution) {
        return execution.options().dialect().isSql()
                && !execution.options().transactions().locksWrites()
                && catalog.isOnEngine();
    }

    /** Such a write with auto-commit has the lock of its table while it runs. */
    private <T> T announced(WritePlan write, Execution execution, Supplier<T> statement) {
        if (transaction != null || execution.isInDraft() || !locksOnlyTables(execution)) {
            return statement.get();
        }
        Transaction own = transactions.begin(Isolation.READ_COMMITTED);
        try {
            own.locking().announce(write.table().name(), execution);
            return TableQueue.as(own.locking(), statement);
        } finally {
            own.discard();
        }
    }

    private void beginWrite(WritePlan write, Execution execution) {
        if (transaction != null) {
            transaction.locking().beginWrite(execution);
            if (locksOnlyTables(execution)) {
                transaction.locking().announce(write.table().name(), execution);
            }
            if (transaction.reads().readsEarlierState(true)) {
                transaction.reads().checkColumns(new AccessPath.Target(write.table(), null), catalog, execution);
            }
        }
    }

    /** The same for writes that get no transaction of their own. */
    private PlanExecutor direct(Execution execution) {
        return transaction == null && execution.options().transactions().locksWrites()
                ? on(transactions.withoutTransaction(store, execution))
                : this;
    }

    /** Whether a write needs a transaction of its own to be atomic, and the session wants one. */
    private boolean needsTransaction(WritePlan write, Execution execution) {
        if (transaction != null) {
            return false;
        }
        return execution.options().transactions().areStatementsAtomic()
                && (!WriteExecutor.writesOneItem(write)
                        || (write.computesReturned() && store.capabilities().transactions()));
    }

    /** @param ending finishes the check of the constraints in a transaction, at once or later */
    Outcome write(Plan.Writing plan, Arguments arguments, Execution execution, Consumer<StatementRules.Step> ending) {
        beginWrite(plan.write(), execution);
        Outcome outcome;
        try {
            outcome = writeWhole(plan, arguments, execution, ending);
        } catch (QueryException failure) {
            if (!AtomicStatement.isTooLarge(failure) || !isLoad(plan.write(), execution)) {
                throw failure;
            }
            outcome = forEachRow(plan.write(), execution).writeItems(plan, arguments, execution);
        }
        noteIfCommitted(plan);
        return outcome;
    }

    /** Whether a write is an INSERT of a dump. Like a COPY, it goes on row by row where neither a transaction nor a draft takes it. */
    private boolean isLoad(WritePlan write, Execution execution) {
        return transaction == null
                && execution.options().transactions().areStatementsAtomic()
                && !execution.options().allowsDrafts(store.capabilities())
                && write instanceof WritePlan.Put put
                && put.columns() == null
                && put.items().size() > 1;
    }

    private Outcome writeWhole(
            Plan.Writing plan, Arguments arguments, Execution execution, Consumer<StatementRules.Step> ending) {
        Function<ItemStore, Outcome> statement = own -> on(own).writeItems(plan, arguments, execution);
        if (ConstrainedWrites.areNeeded(plan.write())) {
            ConstrainedWrites constrained = constrained(plan.write(), arguments, execution);
            return transaction == null
                    ? constrained.alone(
                            execution.isInDraft()
                                    ? store
                                    : transactions.withoutTransaction(transactions.store(), execution),
                            statement)
                    : constrained.inTransaction(transaction, store, statement, ending);
        } else if (needsTransaction(plan.write(), execution)) {
            return atomic(execution).execute(plan.write(), null, statement);
        }
        return direct(execution).writeItems(plan, arguments, execution);
    }

    /** A sample or size from before the commit lacks its writes. */
    private void noteIfCommitted(Plan plan) {
        if (transaction == null && plan instanceof Plan.Writing writing) {
            catalog.wrote(writing.write().table().name(), 0);
        }
    }

    private Outcome writeItems(Plan.Writing plan, Arguments arguments, Execution execution) {
        ReadContext context = context(arguments, execution, true);
        Written written = written(plan.write(), context);
        if (written.items() == 0) {
            // No commit is going to show that the row was missing only during a change of its table.
            execution.readCheck().afterRead(null);
        }
        if (written.items() == 0 && !WriteExecutor.isSingle(plan.write())) {
            OutdatedPlans.checkWithoutWrites(plan.write().table());
        }
        catalog.writes(plan.write().table().name(), plan.write().growth(written.items()));
        Returned returned = plan.write().returned();
        return returned == null
                ? new Outcome.Count(written.items())
                : new Outcome.Rows(
                        ReturnedRows.of(written.images(), returned, plan.write().table(), context));
    }

    private Written written(WritePlan write, ReadContext context) {
        if (write instanceof WritePlan.Steps steps) {
            return StatementSteps.execute(steps, queriesOf(steps, context), context, catalog.sequences());
        } else if (write instanceof WritePlan.EachFound found) {
            return WriteExecutor.execute(found, () -> found(found, context, null), context);
        }
        if (!(write instanceof WritePlan.PutEach put)) {
            WritePlan.Search search = write instanceof WritePlan.UpdateEach update
                    ? update.search()
                    : write instanceof WritePlan.DeleteEach delete ? delete.search() : null;
            try (ReadState state = search == null
                    ? ReadState.CURRENT
                    : state(PlanAccesses.of(new RowNode.Access(search.access())), context)) {
                return WriteExecutor.execute(write, context.in(state), catalog.sequences());
            }
        }
        try (QueriedItems items = new QueriedItems(allRows(put.query(), context), put.attributes())) {
            return WriteExecutor.execute(put, items, context, catalog.sequences());
        }
    }

    private StatementSteps.Queries queriesOf(WritePlan.Steps write, ReadContext context) {
        return new StatementSteps.Queries() {
            @Override
            public @Nullable ReadState sharedState() {
                List<Plan.Reading> queries = write.queries().toList();
                return queries.size() > 1 ? state(PlanAccesses.of(queries), context) : null;
            }

            @Override
            public @Nullable RowSource open(WritePlan step, @Nullable ReadState shared) {
                return found(step, context, shared);
            }

            @Override
            public boolean lock(Set<PrimaryKey> rows) {
                Transaction open = transaction == null ? AtomicStatement.transactionOf(store) : transaction;
                return open != null
                        && open.current()
                                .lock(rows.stream()
                                        .map(key -> new Lock(write.table().name(), key, LockMode.FOR_NO_KEY_UPDATE)));
            }
        };
    }

    /** The rows of the query of a write, with scans of its own; null if it has no query. */
    private @Nullable RowSource found(WritePlan write, ReadContext context, @Nullable ReadState shared) {
        ReadContext own = context(context.arguments(), context.execution(), true);
        Function<Plan.Reading, RowCursor> rows =
                query -> shared == null ? allRows(query, own) : QueryOpener.openAll(query, catalog, own.in(shared));
        if (write instanceof WritePlan.EachFound found) {
            return new QueriedItems(rows.apply(found.query()), found.attributes());
        }
        return write instanceof WritePlan.PutEach put
                ? new QueriedItems(rows.apply(put.query()), put.attributes())
                : null;
    }

    /** The locks for one definition, which the caller closes. */
    public DefinitionLocks definitionLocks(Execution execution) {
        return new DefinitionLocks(transactions, catalog, execution);
    }

    public boolean isInTransaction() {
        return transaction != null;
    }

    private RowCursor explain(Plan.Explaining plan, Arguments arguments, Execution execution) {
        Evidence evidence = new StoreEvidence(catalog, context(transactions.store(), arguments, execution, false));
        Forecast forecast = Forecast.of(plan.plan(), arguments, execution.options(), evidence);
        Actual actual = plan.analyze() ? analyze(plan.plan(), arguments, execution) : null;
        PlanExplanation explanation = PlanExplanation.of(plan.plan(), arguments, forecast, actual)
                .with(
                        "scan policy",
                        PlannedScans.verdicts(
                                plan.plan() instanceof Plan.BulkWriting bulk ? bulk.writing() : plan.plan(),
                                forecast,
                                context(arguments, execution)))
                .with("advice", OrderAdvice.of(plan.plan(), context(arguments, execution)));
        List<String> lines = switch (plan.format()) {
            case JSON -> List.of(explanation.json());
            case XML -> List.of(explanation.xml());
            case TEXT ->
                (execution.options().has(Meaning.POSTGRESQL_METADATA) ? explanation.withCost(forecast) : explanation)
                        .text()
                        .lines()
                        .toList();
        };
        return new ListedRows(
                Plan.Explaining.COLUMNS,
                lines.stream().map(line -> List.of(AttributeValue.of(line))).toList());
    }

    /**
     * Executes a query or write only for its number of rows. Of a plain INSERT it executes at most the query, so
     * that no sequence moves.
     */
    public long count(Plan plan, Arguments arguments, Execution execution) {
        if (!(plan instanceof Plan.Writing writing)) {
            return count(
                    execute(plan instanceof Plan.Locking locking ? locking.query() : plan, arguments, execution),
                    false);
        } else if (writing.write() instanceof WritePlan.Put put && put.update() == null) {
            return put.items().size();
        }
        ReadContext context = context(arguments, execution, true);
        return writing.write() instanceof WritePlan.PutEach each && each.put().update() == null
                ? count(new Outcome.Rows(allRows(each.query(), context)), false)
                : written(writing.write(), context).items();
    }

    /** @param evaluates whether the columns are computed too, which a cursor does only when it is asked for them */
    private static long count(Outcome outcome, boolean evaluates) {
        if (!(outcome instanceof Outcome.Rows found)) {
            return outcome instanceof Outcome.Count count ? count.items() : 0;
        }
        long rows = 0;
        try (RowCursor cursor = found.cursor()) {
            while (cursor.next()) {
                for (int column = 0; evaluates && column < cursor.columns().size(); column++) {
                    cursor.value(column);
                }
                rows++;
            }
        }
        return rows;
    }

    private Actual analyze(Plan plan, Arguments arguments, Execution execution) {
        Instant begin = clock.instant();
        StepRows steps = new StepRows();
        Outcome outcome = plan instanceof Plan.Reading reading
                ? new Outcome.Rows(
                        query(reading, arguments, execution, in -> QueryOpener.open(reading, catalog, in, steps)))
                : execute(plan, arguments, execution);
        long rows = count(outcome, true);
        Duration taken = Duration.between(begin, clock.instant());
        return new Actual(execution.tally(), rows, steps, taken.toNanos() / 1e6);
    }
}
