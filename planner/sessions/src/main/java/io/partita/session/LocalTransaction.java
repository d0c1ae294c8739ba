package io.partita.session;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.RequestToken;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.Draft;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.statements.execute.PlanExecutor;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TableQueue;
import io.partita.planner.writes.constraint.ConstrainedWrites;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.schema.draft.DraftStore;
import io.partita.planner.writes.transaction.Savepoint;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.WorkingSet;
import io.partita.planner.writes.transaction.commit.Commit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A transaction in this process, with its savepoints. */
public final class LocalTransaction implements SessionTransaction {

    /** In front of a draft, a transaction keeps no more items of its tables than this from one statement to the next. */
    private static final int BUFFERED_ITEMS = 2_000;

    /** A smaller batch shares the cost of a flush with others. */
    private static final int DIRECT_ENTRIES = 500;

    private final QueryEngine engine;
    private final Transaction transaction;
    private final List<Saved> savepoints = new ArrayList<>();
    private volatile @Nullable Draft draft;
    private volatile long savedBytes;

    private record Saved(Savepoint items, DraftStore.Mark draft) {}

    LocalTransaction(QueryEngine engine, Transaction transaction) {
        this.engine = engine;
        this.transaction = transaction;
    }

    @Override
    public void queueFor(String table, Execution execution) {
        transaction.locking().queueFor(table, execution);
    }

    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        return TableQueue.as(this, () -> run(query, parameters, execution));
    }

    private Outcome run(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        if (StatementEffect.of(query.lastPlan()) == StatementEffect.DEFINES) {
            return draft().execute(query, parameters, execution);
        }
        execution.setFittingRows(() -> fittingRows(query, execution));
        execution.forgetBlocks();
        while (true) {
            try {
                return admitted(query, execution).execute(parameters, execution, transaction);
            } catch (QueryException failure) {
                if (!callsForDraft(engine, query, failure, execution)) {
                    throw failure;
                } else if (!makeRoom(query, execution)) {
                    return executeLarge(query, parameters, execution);
                }
                execution.blocks().rewind();
            }
        }
    }

    /** Moves items into the draft after a write has proved too large. Returns whether so many have gone that the write may fit now. */
    private boolean makeRoom(PreparedQuery query, Execution execution) {
        int before = transaction.items().size();
        return draft().relieve(execution)
                && (before - transaction.items().size() > BUFFERED_ITEMS || !draft().owns(query.lastPlan()));
    }

    public boolean isDraft() {
        return draft != null;
    }

    public boolean hasWrites() {
        return transaction.hasWrites();
    }

    /** Executes a write again that has proved too large for one commit. */
    Outcome executeLarge(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        execution.blocks().rewind();

        return draft().execute(query, parameters, execution);
    }

    static boolean callsForDraft(QueryEngine engine, PreparedQuery query, QueryException failure, Execution execution) {
        return failure.code() == QueryErrorCode.TRANSACTION_TOO_LARGE && mayDraft(engine, query, execution);
    }

    static boolean mayDraft(QueryEngine engine, PreparedQuery query, Execution execution) {
        return execution.options().allowsDrafts(engine.catalog().capabilities())
                && Draft.canWrite(engine, query.lastPlan());
    }

    private int fittingRows(PreparedQuery query, Execution execution) {
        return FittingRows.of(
                engine,
                query,
                execution,
                transaction.items().mostRows(),
                draft != null && draft.owns(query.lastPlan()));
    }

    private Draft draft() {
        Draft known = draft;
        if (known == null) {
            known = new Draft(engine, transaction);
            draft = known;
        }
        return known;
    }

    /** A transaction that may go on in a draft takes one to save memory. */
    private PreparedQuery admitted(PreparedQuery query, Execution execution) {
        Draft known = draft;
        if (execution.options().allowsDrafts(engine.catalog().capabilities())) {
            transaction.items().limitHeap(execution.options());
        }
        if (known == null) {
            return query.in(engine);
        } else if (transaction.items().buffered() > BUFFERED_ITEMS) {
            known.flush(execution);
        }
        known.admit(execution);
        PreparedQuery own = query.in(known.engine());
        known.takeUnlessChecked(own, execution);
        return own;
    }

    @Override
    public QueryEngine engine() {
        Draft known = draft;
        return known == null ? engine : known.engine();
    }

    /** As much of its own catalog as another process needs to bind statements, or null if it has none. */
    public @Nullable AttributeValue outline() {
        Draft known = draft;
        return known == null ? null : known.outline();
    }

    @Override
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        return TableQueue.as(this, () -> runEach(query, parameters, execution));
    }

    private List<BatchResult> runEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        if (!(query.lastPlan() instanceof Plan.Writing writing && PlanExecutor.isSentTogether(writing.write()))) {
            return PreparedQuery.oneByOne(parameters, each -> execute(query, each, execution));
        }
        execution.forgetBlocks();
        while (true) {
            PreparedQuery own = admitted(query, execution);
            if (skipsBuffer(own, parameters.size(), execution)) {
                return draft().executeEach(own, parameters, execution);
            }
            Savepoint before = transaction.save();
            List<BatchResult> results = own.executeEach(parameters, execution, transaction);
            if (results.stream()
                    .noneMatch(result -> result instanceof BatchResult.Failed failed
                            && callsForDraft(engine, query, failed.failure(), execution))) {
                return results;
            }
            transaction.restore(before);
            if (!draft().relieve(execution)) {
                if (draft().owns(query.lastPlan())) {
                    return PreparedQuery.oneByOne(parameters, each -> execute(query, each, execution));
                }
                draft().take(query.lastPlan(), execution);
            }
            execution.blocks().rewind();
        }
    }

    /** Whether a batch is large and the draft has its table, or belongs to a load that no commit could take. */
    private boolean skipsBuffer(PreparedQuery query, int entries, Execution execution) {
        boolean isLarge = (draft != null && draft.owns(query.lastPlan()))
                ? Math.max(entries, execution.loadRows()) >= DIRECT_ENTRIES
                : (execution.loadRows() >= DIRECT_ENTRIES && execution.loadRows() > fittingRows(query, execution));
        return isLarge
                && query.plan() instanceof Plan.Writing writing
                && PlanExecutor.isSentTogether(writing.write())
                && !ConstrainedWrites.mayCascade(writing.write())
                && mayDraft(engine, query, execution);
    }

    @Override
    public boolean hasBegun() {
        return transaction.hasBegun() || draft != null;
    }

    @Override
    public boolean hasWork() {
        return transaction.hasWork();
    }

    @Override
    public void setIsolation(Isolation isolation) {
        transaction.reads().setIsolation(isolation);
    }

    @Override
    public void setReadOnly(boolean readOnly) {
        transaction.reads().setReadOnly(readOnly);
    }

    @Override
    public void save(int position) {
        List<Saved> ended = savepoints.subList(position, savepoints.size());
        Draft known = draft;
        if (known != null) {
            ended.forEach(saved -> known.release(saved.draft()));
        }
        ended.clear();
        savepoints.add(new Saved(transaction.save(), known == null ? DraftStore.Mark.START : known.mark()));
        savedBytes = WorkingSet.heapBytesBetween(
                savepoints.get(0).items(), savepoints.get(position).items());
    }

    @Override
    public void restore(int position) {
        Saved saved = savepoints.get(position);
        if (draft == null) {
            transaction.restore(saved.items());
        } else {
            draft.restore(saved.items(), saved.draft());
        }
    }

    @Override
    public @Nullable SessionCommit end(String token) {
        if (draft != null) {
            RequestToken given = new RequestToken(token);
            return new DraftedCommit(draft, given.isUnique() ? given : RequestToken.unique(UUID.fromString(token)));
        }
        Commit commit = transaction.end(RequestToken.near(engine.home(), token));
        return commit == null ? null : new LocalCommit(engine, commit);
    }

    /** Ends and commits it for a client that cannot ask for the outcome later. It fails as {@link QueryEngine#send} does. */
    public void commitWithoutToken(SessionOptions options) {
        if (draft != null) {
            draft.commit(RequestToken.unique(UUID.randomUUID()), options);
            return;
        }
        Commit commit = transaction.end(null);
        if (commit != null) {
            engine.send(commit, options);
        }
    }

    @Override
    public void admit(Execution definition) {
        TransactionLocks locks = transaction.locking().locksIfAny();
        definition.setLockedTables(locks == null ? Set.of() : locks.tables());
    }

    public int savepoints() {
        return savepoints.size();
    }

    /** Whether its statements share one state of the store. */
    public boolean readsEarlierState() {
        return transaction.reads().readsEarlierState(true);
    }

    /** The size of its temporary file. Any thread may ask. */
    public long spilledBytes() {
        return transaction.items().spilledBytes();
    }

    /** An estimate of the heap that it takes. Any thread may ask. */
    public long heapBytes() {
        return transaction.items().heapBytes() + savedBytes;
    }

    @Override
    public void discard() {
        if (draft != null) {
            draft.close();
        }
        transaction.discard();
    }
}
