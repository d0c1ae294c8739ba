package io.partita.planner;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.execute.BatchResult;
import io.partita.planner.execute.Outcome;
import io.partita.planner.execute.schema.change.DraftCommit;
import io.partita.planner.execute.schema.change.RowRoom;
import io.partita.planner.execute.schema.change.TableHolds;
import io.partita.planner.execute.schema.change.Truncation;
import io.partita.planner.execute.schema.draft.DraftStore;
import io.partita.planner.execute.write.constraint.ConstrainedWrites;
import io.partita.planner.execute.write.transaction.CommitFailures;
import io.partita.planner.execute.write.transaction.Savepoint;
import io.partita.planner.execute.write.transaction.Transaction;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.StagedParts;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import io.partita.planner.model.session.Meaning;
import io.partita.planner.model.session.SessionOptions;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction becomes with its first definition, or when its writes outgrow one commit. The transaction goes on as a buffer in front
 * of a {@link DraftStore}, and its statements are planned by a query layer over that store. For one thread at a time; any thread may close it.
 */
public final class Draft implements AutoCloseable {

    private final QueryEngine shared;
    private final Transaction transaction;
    private final TableHolds holds;
    private final DraftStore store;
    private final QueryEngine engine;

    /** Why a rollback within the draft has failed, after which it cannot commit. */
    private @Nullable QueryException damage;

    public Draft(QueryEngine shared, Transaction transaction) {
        this(shared, transaction, shared.holds(transaction::locks));
    }

    private Draft(QueryEngine shared, Transaction transaction, TableHolds holds) {
        this.shared = shared;
        this.transaction = transaction;
        this.holds = holds;
        this.store = new DraftStore(shared.transactions().store(), holds, shared.clock());
        this.engine = shared.over(store, transaction);
        if (transaction.moveTo(engine.transactions(), this::relieve)) {
            store.holdReads();
        }
    }

    /** Returns a draft of a copy of a transaction. It holds no table, and cannot commit. */
    public static Draft forRehearsal(QueryEngine shared, Transaction transaction) {
        return new Draft(shared, transaction.copy(), shared.holds(null));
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
                || !execution.options().draftsDefinitions(shared.catalog().capabilities())
                || !execution.options().keepsStatementsWhole(shared.catalog().capabilities())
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
        return Stream.concat(Stream.of(SystemTable.JOURNAL), tables)
                .noneMatch(table -> shared.catalog().rights(table).denied().contains(CallerRights.OWNING));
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

    public void restore(DraftStore.Mark mark) {
        try {
            CallLimit.none().apply(() -> {
                store.restore(mark);
                return mark;
            });
        } catch (StoreException failure) {
            damage = QueryException.of(failure);
            throw damage;
        } finally {
            transaction.forgetIdleTables();
        }
    }

    /** Comes before each statement that the buffer takes. A write holds its table first, so that it cannot lose a conflict later. */
    public void admit(Plan plan, Execution execution) {
        undoing(execution, false, () -> {
            written(plan).forEach(store::hold);
            return plan;
        });
    }

    /** Checks write stamps, which must not fill the buffer. */
    private void relieve() {
        transaction.flush(commit -> engine.send(commit, SessionOptions.DEFAULT));
    }

    /** Empties the buffer. */
    public void flush(Execution execution) {
        undoing(execution, false, () -> {
            transaction.flush(commit -> engine.send(commit, execution.options()));
            return transaction;
        });
    }

    /** Executes a definition or a large write straight in the draft. One that fails leaves nothing behind. */
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        refuseFinal(query.lastPlan(), execution.options());
        flush(execution);
        query.enter(transaction, execution);
        Execution inner = execution.inDraft();
        Savepoint before = transaction.save();
        transaction.beginParts(query.source().text(), execution.options());
        try {
            return undoing(inner, written(query.lastPlan()).findAny().isPresent(), () -> {
                PreparedQuery own = query.in(engine);
                Outcome outcome = own.execute(parameters, inner);
                if (own.lastPlan() instanceof Plan.Defining definition) {
                    transaction.follow(definition, engine.catalog());
                }
                transaction.checkParts();
                return outcome;
            });
        } catch (QueryException failure) {
            transaction.restore(before);
            throw failure;
        } finally {
            inner.warnings().forEach(execution::warn);
        }
    }

    /** Inserts a batch straight into the draft, which spares each row the buffer. Returns null, and has written nothing, if the rows have constraints or one fails. */
    public @Nullable List<BatchResult> tryInsert(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        PreparedQuery own = query.in(engine);
        if (!(own.plan() instanceof Plan.Writing writing)
                || !writing.write().failsOnDuplicates()
                || ConstrainedWrites.areNeeded(writing.write())) {
            return null;
        }
        admit(writing, execution);
        flush(execution);
        own.enter(transaction, execution);
        Execution inner = execution.inDraft();
        DraftStore.Mark before = mark();
        List<BatchResult> results = undoing(inner, false, () -> own.executeEach(parameters, inner));
        if (results.stream().anyMatch(BatchResult.Failed.class::isInstance)) {
            restore(before);
            execution.blocks().rewind();
            return null;
        }
        inner.warnings().forEach(execution::warn);
        return results;
    }

    /** Executes a definition and takes it back, so that only its failure shows. */
    public void rehearse(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        flush(execution);
        DraftStore.Mark before = mark();
        Savepoint checks = transaction.save();
        store.setRehearsing(true);
        try {
            if (execute(query, parameters, execution) instanceof Outcome.Rows rows) {
                rows.cursor().close();
            }
        } finally {
            store.setRehearsing(false);
            execution.forgetBlocks();
        }
        transaction.restore(checks);
        restore(before);
    }

    private static void refuseFinal(Plan plan, SessionOptions options) {
        if (plan instanceof Plan.InOrder several) {
            several.plans().forEach(each -> refuseFinal(each, options));
        } else if (plan instanceof Plan.Explaining explaining) {
            refuseFinal(explaining.plan(), options);
        } else if (plan instanceof Plan.OfBackups) {
            throw DraftStore.refusal("a backup or a restore");
        } else if (plan instanceof Plan.ChangingTable changing
                && changing.isConcurrent()
                && options.has(Meaning.WHOLE_MIGRATIONS)) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "a transaction holds up the writers of its tables; leave out CONCURRENTLY, or run the statement outside of a transaction");
        } else if (plan instanceof Plan.ChangingReplica) {
            throw DraftStore.refusal("a change of replicas");
        } else if ((plan instanceof Plan.CreatingTable creating && creating.recoveryDays() > 0)
                || (plan instanceof Plan.ChangingTable changing
                        && changing.switches().recoveryDays() != null)) {
            throw DraftStore.refusal("the option pitr");
        }
    }

    private <T> T undoing(Execution execution, boolean writesWhileReading, Supplier<T> work) {
        if (damage != null) {
            throw damage;
        }
        store.serve(execution, writesWhileReading);
        DraftStore.Mark before = store.mark();
        boolean isDone = false;
        try {
            T result = execution.apply(work::get);
            isDone = true;
            return result;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            if (!isDone) {
                restore(before);
            }
        }
    }

    /** Commits and closes it. It fails as {@link QueryEngine#send} does, and {@link QueryEngine#settle} finds an unknown outcome. */
    public void commit(RequestToken token, SessionOptions options) {
        Execution execution = CallLimit.current() instanceof Execution current ? current : Execution.of(options);
        try {
            store.serve(execution, false);
            transaction.checkDeferred();
            flush(execution);
            new DraftCommit(holds, store, execution)
                    .run(verdict -> decide(transaction.decision(
                            Stream.concat(verdict.stream(), store.definitionItems().stream())
                                    .toList(),
                            token)));
        } finally {
            close();
            shared.catalog().invalidateAll();
        }
    }

    private void decide(TransactWriteRequest request) {
        try {
            if (!request.writes().isEmpty()) {
                shared.transactions().store().commit(request);
            }
            transaction.locks().items().committed();
        } catch (StoreException failure) {
            if (CommitFailures.isUnknown(failure)) {
                throw CommitFailures.unknown(failure);
            }
            throw failure.code() != ErrorCode.TRANSACTION_CANCELED
                    ? QueryException.of(failure)
                    : QueryException.of(
                            QueryErrorCode.TRANSACTION_CONFLICT,
                            "another client has changed a view, a type or a sequence of the transaction, or has taken its locks"
                                    + CommitFailures.AGAIN,
                            failure);
        }
    }

    /** Ends the transaction. The tables are free before its locks are, so that the next writer need not wait again. */
    @Override
    public void close() {
        try (store) {
            holds.close();
        } finally {
            transaction.discard();
        }
    }
}
