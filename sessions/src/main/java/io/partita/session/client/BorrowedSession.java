package io.partita.session.client;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.PreparedQuery;
import io.partita.planner.execute.BatchResult;
import io.partita.planner.execute.Outcome;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import io.partita.session.LocalSession;
import io.partita.session.SessionTransaction;
import io.partita.session.SqlSession;
import io.partita.session.StatementEffect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements in this process, but borrows a session at a server of release 0.5.0 for all that may need a draft. A transaction cannot
 * move once it has written, so each one begins there. After an upgrade of the server, everything runs here.
 */
public final class BorrowedSession implements SqlSession {
    private final LocalSession local;
    private final RemoteSession older;
    private final Runnable afterWrites;
    private volatile @Nullable SessionTransaction last;

    /** @param afterWrites runs when the server may have written rows that this process has cached */
    public BorrowedSession(SessionSource source, LocalSession local, Runnable afterWrites) {
        this.local = local;
        this.older = new RemoteSession(source, local, List.of(), afterWrites);
        this.afterWrites = afterWrites;
    }

    /** A definition goes where its block has its locks. */
    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        SessionTransaction block = last;
        if (StatementEffect.of(query.lastPlan()) != StatementEffect.DEFINES || block == null || !block.hasWork()) {
            try {
                return local.execute(query, parameters, execution);
            } catch (QueryException failure) {
                if (!LocalSession.lacksForks(failure) || !older.connect()) {
                    throw failure;
                }
            }
        }
        try {
            return older.execute(query, parameters, execution);
        } finally {
            afterWrites.run();
        }
    }

    @Override
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        return local.executeEach(query, parameters, execution);
    }

    @Override
    public String explanation(PreparedQuery query, List<@Nullable AttributeValue> parameters) {
        return local.explanation(query, parameters);
    }

    @Override
    public SessionTransaction begin(Isolation isolation) {
        if (!local.engine().catalog().capabilities().awaitsForks()) {
            return local.begin(isolation);
        }
        SessionTransaction begun = older.begin(isolation);
        last = begun;
        return begun;
    }

    @Override
    public void close() {
        older.close();
    }
}
