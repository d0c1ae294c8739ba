package io.partita.planner.statements;

import com.google.common.collect.Sets;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.StagedParts;
import io.partita.planner.queries.access.KindredSchemaStore;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.lock.LockOwner;
import io.partita.planner.writes.schema.change.RowRoom;
import io.partita.planner.writes.schema.change.TableHolds;
import io.partita.planner.writes.schema.change.Truncation;
import io.partita.planner.writes.schema.draft.DraftStore;
import io.partita.planner.writes.transaction.OwnedTables;
import io.partita.planner.writes.transaction.Savepoint;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.atomic.PartsStore;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.commit.CommitFailures;
import io.partita.planner.writes.transaction.commit.Resolution;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a transaction keeps the tables that it creates, redefines, or writes in very many rows. For those the transaction is a buffer in front of a
 * {@link DraftStore}; its other items wait for the commit as in any transaction. Its statements are planned by a query layer over that store. For one thread at a
 * time; any thread may close it.
 */
public final class Draft implements AutoCloseable {

    private final QueryEngine shared;
    private final Transaction transaction;
    private final TableHolds holds;
    private final DraftStore store;
    private final QueryEngine engine;
    private final OwnedTables owned = new Ownership();

    /** Why it cannot go on: a rollback within it has failed, or it has lost a deadlock. */
    private @Nullable QueryException damage;

    private Execution statement = Execution.of(SessionOptions.DEFAULT);

    public Draft(QueryEngine shared, Transaction transaction) {

        this.shared = shared;
        this.transaction = transaction;
        this.holds = shared.holds(transaction.locking()::locks);
        this.store = new DraftStore(shared.transactions().store(), holds);
        this.engine =
                shared.over(new PartsStore(store, shared.transactions().store(), transaction, owned), transaction);
        transaction.attach(store, engine.transactions().catalog(), owned);
        transaction.locking().locks().onDeadlock(this::giveWay);
    }

    /** The winner of a deadlock may be waiting for one of the tables. */
    private void giveWay() {
        if (!holds.tables().isEmpty()) {
            damage = LockOwner.ended();
            close();
        }
    }

    /** Returns a query layer that binds statements as the draft of an outline does. It has none of its rows. */
    public static QueryEngine imitation(QueryEngine shared, AttributeValue outline) {
        Draft draft = new Draft(shared, shared.begin(Isolation.READ_COMMITTED));
        draft.store.imitate(new StoredMap(((AttributeValue.MapValue) outline).entries()));
        return draft.engine;
    }

    /** Whether a draft can write a statement in parts, and the user may take its tables into one. */
    public static boolean canWrite(QueryEngine shared, Plan plan) {
        return (plan instanceof Plan.Writing || (plan instanceof Plan.Staged staged && StagedParts.areApart(staged)))
                && mayTake(shared, written(plan));
    }

    /** Whether a draft can make a change of columns that has failed without one. It would wait for the locks of its own block. */
    public static boolean canRewrite(QueryEngine shared, Plan plan, QueryException failure, Execution execution) {
        return RowRoom.callsForDraft(failure)
                && plan instanceof Plan.ChangingTable changing
                && execution.options().allowsDrafts(shared.catalog().capabilities())
                && execution.lockedTables().isEmpty()
                && mayTake(shared, Stream.of(changing.before().name()));
    }

    /** Whether a statement is a TRUNCATE that deletes rows one by one, so that only a draft keeps it whole. */
    public static boolean suitsTruncation(QueryEngine shared, Plan plan, Execution execution) {
        if (!(plan instanceof Plan.TruncatingTable truncating)
                || !execution.options().allowsDrafts(shared.catalog().capabilities())
                || !execution.options().transactions().areStatementsAtomic()
                || !execution.lockedTables().isEmpty()) {
            return false;
        }
        try {
            return truncating.tables().stream()
                            .map(shared.catalog()::table)
                            .anyMatch(table -> Truncation.recordsDeletions(
                                    shared.transactions().store(), table))
                    && mayTake(shared, truncating.tables().stream());
        } catch (QueryException | StoreException outdated) {
            // The execution plans the statement again, or reports the failure.
            return false;
        }
    }

    private static boolean mayTake(QueryEngine shared, Stream<String> tables) {
        return tables.noneMatch(table -> shared.catalog().rights(table).denied().contains(CallerRights.OWNING));
    }

    private static Stream<String> written(Plan plan) {
        if (plan instanceof Plan.Staged staged) {
            return staged.parts().stream().flatMap(Draft::written);
        }

        return plan instanceof Plan.Writing writing
                ? Stream.of(writing.write().table().name())
                : Stream.empty();
    }

    public AttributeValue outline() {
        return store.outline();
    }

    public QueryEngine engine() {
        return engine;
    }

    public DraftStore.Mark mark() {
        return store.mark();
    }

    public void release(DraftStore.Mark mark) {
        store.release(mark);
    }

    /** Returns to a state of the transaction and its draft, and gives back the tables that were taken since. */
    public void restore(Savepoint items, DraftStore.Mark mark) {
        try {
            if (damage == null) {
                CallLimit.none().apply(() -> {
                    store.restore(mark);
                    Sets.difference(holds.tables(), store.owned()).forEach(transaction.reads()::giveBack);
                    holds.retain(store.owned());
                    return mark;
                });
            }
        } catch (StoreException | QueryException failure) {
            damage = QueryException.ofEither(failure);
            throw damage;
        } finally {
            transaction.restore(items);
            transaction.items().forgetIdleTables();
        }
    }

    /** Comes before each statement. */
    public void admit(Execution execution) {
        if (damage != null) {
            throw damage;
        }
        statement = execution;
        store.serve(execution);
    }

    /** Whether it has nothing to take of the tables that a plan writes. */
    public boolean owns(Plan plan) {
        return written(plan).allMatch(table -> transaction.owns(table) || SystemTable.isShared(table));
    }

    /** Takes the tables that a plan writes. */
    public void take(Plan plan, Execution execution) {
        if (!owns(plan)) {
            undoing(execution, () -> {
                written(plan).forEach(owned::take);
                return plan;
            });
        }
    }

    /** Without snapshots, no commit can check the ranges that a SERIALIZABLE transaction reads. So the draft takes the tables of a statement. */
    public void takeUnlessChecked(PreparedQuery query, Execution execution) {
        if (transaction.reads().checksReads()
                && !execution
                        .options()
                        .transactions()
                        .hasSnapshots(shared.catalog().capabilities())) {
            undoing(execution, () -> {
                query.usedTables().stream().filter(owned::mayTake).forEach(owned::take);
                return query;
            });
        }
    }

    /** Does what {@link OwnedTables#relieve} says. */
    public boolean relieve(Execution execution) {
        int before = transaction.items().size();
        flush(execution);
        return (transaction.items().crowdedTable().isPresent() && undoing(execution, owned::relieve))
                || transaction.items().size() < before;
    }

    /** Empties the buffer. That is one commit into the forks, so it needs no mark. */
    public void flush(Execution execution) {
        admit(execution);
        try {
            execution.apply(() -> {
                flush();
                return transaction;
            });
        } catch (QueryException failure) {
            throw withoutMark(failure);
        }
    }

    /** Without a mark, nothing can take back a write whose outcome is unknown. So the draft cannot go on. */
    private QueryException withoutMark(QueryException failure) {
        if (failure.code() != QueryErrorCode.OUTCOME_UNKNOWN) {
            return failure;
        }
        damage = interrupted(failure);
        return damage;
    }

    /** Whatever has become of a write into a fork, no other client sees it. */
    private static QueryException interrupted(QueryException failure) {
        return QueryException.of(
                QueryErrorCode.TRANSACTION_CONFLICT,
                "a write of the transaction was interrupted" + CommitFailures.AGAIN,
                failure);
    }

    private void flush() {
        transaction.items().flush(commit -> engine.send(commit, statement.options()));
    }

    private final class Ownership implements OwnedTables {
        @Override
        public Set<String> names() {
            return store.owned();
        }

        @Override
        public void take(String name) {
            Set<String> before = names();
            if (before.contains(name) || SystemTable.isShared(name)) {
                return;
            }
            String table = ownerOf(name);
            store.hold(table);
            store.hold(name);
            guardsOf(table).ifPresent(this::holdUnlessLost);
            if (TemporarySchema.in(table) == null) {
                transaction.reads().catchUp(before);
            }
            flush();
        }

        private void holdUnlessLost(String guards) {
            try {
                store.hold(guards);
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                    throw failure;
                }
            }
        }

        private Optional<String> guardsOf(String table) {
            return Optional.ofNullable(engine.catalog()
                            .of(store.describeTable(table))
                            .rules()
                            .guards())
                    .map(TableRules.GuardTable::name);
        }

        /** The table whose guards have this name, or else the name itself. A renamed one is found as the child of an owned table. */
        private String ownerOf(String name) {
            return !GuardOwners.isGuardTable(name)
                    ? name
                    : Stream.concat(
                                    Stream.of(GuardOwners.namesake(name)),
                                    names().stream()
                                            .filter(engine.catalog()::hasTable)
                                            .flatMap(parent ->
                                                    engine.catalog().table(parent).rules().referrers().stream()))
                            .filter(table -> hasGuards(table, name))
                            .findFirst()
                            .orElse(name);
        }

        private boolean hasGuards(String table, String guards) {
            try {
                return guardsOf(table).equals(Optional.of(guards));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND && failure.code() != ErrorCode.ACCESS_DENIED) {
                    throw failure;
                }
                return false;
            }
        }

        @Override
        public boolean mayTake(String name) {
            String table = ownerOf(name);
            return !SystemTable.isShared(table)
                    && !GuardOwners.isGuardTable(table)
                    && Draft.mayTake(shared, Stream.of(table));
        }

        @Override
        public boolean relieve() {
            int before = transaction.items().size();
            flush();
            transaction.items().crowdedTable().filter(this::mayTake).ifPresent(this::take);
            return transaction.items().size() < before;
        }
    }

    /** Executes a definition or a large write straight in the draft. One that fails leaves nothing behind. */
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        refuseFinal(query.lastPlan());
        flush(execution);
        query.enter(transaction, execution);
        Execution inner = execution.inDraft();

        try {
            return undoing(inner, () -> {
                written(query.lastPlan()).forEach(owned::take);
                takeUnlessChecked(query.in(engine), inner);
                transaction.beginParts(query.source().text(), false, execution);
                PreparedQuery own = query.in(engine);
                Outcome outcome = own.execute(parameters, inner);
                if (own.lastPlan() instanceof Plan.Defining definition) {
                    transaction.checks().follow(definition, engine.catalog());
                }
                transaction.checks().checkParts();
                return outcome;
            });
        } finally {
            transaction.endParts();
            inner.warnings().forEach(execution::warn);
        }
    }

    /** Executes a batch straight in the draft, which spares each row the buffer. An entry that fails writes nothing, so the batch needs no mark. */
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        take(query.lastPlan(), execution);
        flush(execution);
        query.enter(transaction, execution);
        Execution inner = execution.inDraft();
        try {
            transaction.beginParts(query.source().text(), true, execution);
            List<BatchResult> results = inner.apply(() -> query.in(engine).executeEach(parameters, inner));
            for (BatchResult result : results) {
                if (result instanceof BatchResult.Failed failed
                        && failed.failure().code() == QueryErrorCode.OUTCOME_UNKNOWN) {
                    throw failed.failure();
                }
            }
            return results;
        } catch (StoreException | QueryException failure) {
            throw withoutMark(QueryException.ofEither(failure));
        } finally {
            transaction.endParts();
            inner.warnings().forEach(execution::warn);
        }
    }

    private static void refuseFinal(Plan plan) {
        if (plan instanceof Plan.InOrder several) {
            several.plans().forEach(Draft::refuseFinal);
        } else if (plan instanceof Plan.Explaining explaining) {
            refuseFinal(explaining.plan());
        } else if (plan instanceof Plan.OfBackups) {
            throw DraftStore.refusal("a backup or a restore");
        } else if (plan instanceof Plan.ChangingTable changing && changing.isConcurrent()) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "a transaction holds up the writers of its tables; leave out CONCURRENTLY, or run the statement outside of a transaction");
        } else if (plan instanceof Plan.ChangingReplica) {
            throw DraftStore.refusal("a change of replicas");
        } else if (plan instanceof Plan.DetachingMirror) {
            throw DraftStore.refusal("DETACH MIRROR");
        } else if ((plan instanceof Plan.CreatingTable creating && creating.recoveryDays() > 0)
                || (plan instanceof Plan.ChangingTable changing
                        && changing.switches().recoveryDays() != null)) {
            throw DraftStore.refusal("the option pitr");
        }
    }

    private <T> T undoing(Execution execution, Supplier<T> work) {
        admit(execution);

        Savepoint items = transaction.save();
        DraftStore.Mark before = store.mark();
        boolean isDone = false;
        try {
            T result = execution.apply(work::get);
            isDone = true;
            return result;
        } catch (StoreException | QueryException failure) {
            QueryException cause = QueryException.ofEither(failure);
            throw cause.code() == QueryErrorCode.OUTCOME_UNKNOWN ? interrupted(cause) : cause;
        } finally {
            store.release(before);
            if (!isDone) {
                restore(items, before);
            }
        }
    }

    /** Commits and closes it. It fails as {@link QueryEngine#send} does, and {@link QueryEngine#settle} finds an unknown outcome. */
    public void commit(RequestToken token, SessionOptions options) {
        Execution execution = CallLimit.current() instanceof Execution current ? current : Execution.of(options);
        try {
            admit(execution);
            transaction.checks().checkDeferred();
            flush(execution);
            Commit commit = transaction.decision(token, isPrivate());
            Publication publication = publication();
            if (publication != null) {
                execution.report(new Execution.Progress("preparing the commit", 0, 0));
            }
            execution.checkRunning();
            decide(commit, publication, token, options);
            finish(publication, execution);
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            close();
            shared.catalog().invalidateAll();
        }
    }

    /** Whether it has changed only temporary tables and their sequences. */
    private boolean isPrivate() {
        return Stream.concat(
                        store.owned().stream(),
                        store.definitionItems().stream()
                                .map(write -> ScalarText.of(ItemId.of(
                                                SystemTable.named(write.table())
                                                        .definition()
                                                        .key(),
                                                write)
                                        .key()
                                        .partition())))
                .allMatch(name -> TemporarySchema.in(name) != null);
    }

    private @Nullable Publication publication() {
        try {
            return store.publication();
        } catch (StoreException failure) {
            throw CommitFailures.isUnknown(failure) ? interrupted(QueryException.of(failure)) : failure;
        }
    }

    /** Either catalog may be the one that knows the schema for which a write was planned. */
    private void decide(Commit commit, @Nullable Publication publication, RequestToken token, SessionOptions options) {
        Function<TransactWriteRequest, @Nullable TransactWriteRequest> withDraft = request -> {
            List<WriteRequest> writes = Stream.concat(request.writes().stream(), store.definitionItems().stream())
                    .toList();
            return writes.isEmpty() && publication == null
                    ? null
                    : new TransactWriteRequest(writes, token, request.reads()).publishing(publication);
        };
        try {
            shared.send(
                    commit,
                    options,
                    (all, pause) ->
                            commit.decide(new KindredSchemaStore(all, engine.catalog(), true), withDraft, pause));
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.OUTCOME_UNKNOWN) {
                throw failure;
            }
            Resolution outcome = CallLimit.none().apply(() -> shared.settle(token));
            if (outcome != Resolution.COMMITTED) {
                statement.checkRunning();
                throw outcome == Resolution.UNKNOWN ? failure : interrupted(failure);
            }
        }
    }

    /** Lets the other clients in, and then waits for the engine. The commit stands, whatever fails here. */
    private void finish(@Nullable Publication publication, Execution execution) {
        try {
            if (publication != null) {
                holds.forget(publication);
                shared.transactions().store().catalogWatch().publish();
                shared.catalog().invalidateAll();
                holds.close();
                transaction.discard();
                execution.report(new Execution.Progress("committing", 0, 0));
            }
            store.finish(execution);
        } catch (StoreException | QueryException failure) {
            execution.warn(new Execution.Warning(
                    Execution.Warning.NOT_ATOMIC,
                    "the transaction is committed, and the engine finishes its work on the tables by itself: "
                            + failure.getMessage()));
        }
    }

    /** Ends the transaction. The tables are free before its locks are, so that the next writer need not wait again. */
    @Override
    public void close() {
        try (holds) {
            store.close();
        } finally {
            transaction.discard();
        }
    }
}
