package io.partita.session;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.PreparedQuery;
import io.partita.planner.QueryEngine;
import io.partita.planner.execute.BatchResult;
import io.partita.planner.execute.Outcome;
import io.partita.planner.execute.write.transaction.Commit;
import io.partita.planner.execute.write.transaction.Savepoint;
import io.partita.planner.execute.write.transaction.Transaction;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import io.partita.planner.model.session.SessionOptions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A transaction in this process, with its savepoints. */
public final class LocalTransaction implements SessionTransaction {
    private final QueryEngine engine;
    private final Transaction transaction;
    private final List<Savepoint> savepoints = new ArrayList<>();
    private volatile long savedBytes;

    LocalTransaction(QueryEngine engine, Transaction transaction) {
        this.engine = engine;
        this.transaction = transaction;
    }

    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        return query.execute(parameters, execution, transaction);
    }

    @Override
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        return query.executeEach(parameters, execution, transaction);
    }

    @Override
    public boolean hasBegun() {
        return transaction.hasBegun();
    }

    @Override
    public boolean hasWork() {
        return transaction.hasWork();
    }

    @Override
    public void setIsolation(Isolation isolation) {
        transaction.setIsolation(isolation);
    }

    @Override
    public void setReadOnly(boolean readOnly) {
        transaction.setReadOnly(readOnly);
    }

    @Override
    public void save(int position) {
        savepoints.subList(position, savepoints.size()).clear();
        savepoints.add(transaction.save());
        savedBytes = Transaction.heapBytesBetween(savepoints.get(0), savepoints.get(position));
    }

    @Override
    public void restore(int position) {
        transaction.restore(savepoints.get(position));
    }

    @Override
    public @Nullable LocalCommit end(String token) {
        Commit commit = transaction.end(token);
        return commit == null ? null : new LocalCommit(engine, commit);
    }

    /** Ends and commits it for a client that cannot ask for the outcome later. It fails as {@link QueryEngine#send} does. */
    public void commitWithoutToken(SessionOptions options) {
        Commit commit = transaction.end(null);
        if (commit != null) {
            engine.send(commit, options);
        }
    }

    public int savepoints() {
        return savepoints.size();
    }

    /** Whether its statements share one state of the store. */
    public boolean readsEarlierState() {
        return transaction.readsEarlierState(true);
    }

    /** An estimate of the heap that it takes. Any thread may ask. */
    public long heapBytes() {
        return transaction.heapBytes() + savedBytes;
    }

    @Override
    public void discard() {
        transaction.discard();
    }
}
