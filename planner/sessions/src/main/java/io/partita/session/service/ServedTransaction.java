package io.partita.session.service;

import io.partita.engine.api.request.RequestToken;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TableQueue;
import io.partita.planner.writes.transaction.commit.Resolution;
import io.partita.session.LocalCommit;
import io.partita.session.LocalSession;
import io.partita.session.LocalTransaction;
import io.partita.session.SessionCommit;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The transaction of a session in a server, from its first request until its commit is sent. Any thread may measure it. */
final class ServedTransaction {
    private final UserWorkspace workspace;
    private volatile @Nullable LocalTransaction current;
    private @Nullable Isolation isolation;

    ServedTransaction(UserWorkspace workspace) {
        this.workspace = workspace;
    }

    /** The transaction, which begins if there is none. */
    LocalTransaction in(SessionRequest.Mode mode) {

        // A transaction that holds nothing must not pass its isolation on to the next one.
        if (mode.isolation() != isolation && held() == Reply.Held.NOTHING) {
            discard();
        }
        isolation = mode.isolation();
        LocalTransaction transaction = current;
        if (transaction == null) {
            transaction = new LocalSession(workspace.engine()).begin(mode.isolation());
            current = transaction;
        } else if (!transaction.hasBegun()) {
            transaction.setIsolation(mode.isolation());
        }
        transaction.setReadOnly(mode.isReadOnly());
        return transaction;
    }

    void save(SessionRequest.Mode mode, int position) {
        if (position >= SessionLimits.SAVEPOINTS) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "a transaction in a session has at most " + SessionLimits.SAVEPOINTS + " savepoints; release some");
        }
        LocalTransaction transaction = in(mode);
        require(position >= 0 && position <= transaction.savepoints(), "there is no such savepoint");
        transaction.save(position);
    }

    void restore(int position) {
        LocalTransaction transaction = current;
        require(
                transaction != null && position >= 0 && position < transaction.savepoints(),
                "there is no such savepoint");
        transaction.restore(position);
    }

    /** Commits it. Only a draft takes long enough to report its progress and to be cancelled. */
    Payload commit(SessionRequest.Commit request, SessionOptions options, Supplier<Execution> watched) {
        require(new RequestToken(request.token()).isUnique(), "the commit has no unique token");
        LocalTransaction ending = current;
        // There is none if all its statements have failed while they were prepared.
        if (ending == null) {
            return new Payload.Committed(List.of());
        }

        try {

            SessionCommit commit = ending.end(request.token());
            return ending.isDraft() ? watched.get().apply(() -> send(commit, options)) : send(commit, options);

        } catch (RuntimeException failure) {
            ending.discard();
            throw failure;
        } finally {
            current = null;
        }
    }

    void admit(Execution definition) {
        LocalTransaction transaction = current;
        if (transaction != null) {
            transaction.admit(definition);
        }
    }

    /** Only this node has the writes, so it sends them once more before it leaves an unknown outcome to the client. */
    private Payload send(@Nullable SessionCommit commit, SessionOptions options) {
        try {
            if (commit != null) {
                commit.send(options);
            }
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.OUTCOME_UNKNOWN
                    || commit.resolve(workspace.engine()) != Resolution.COMMITTED) {
                throw failure;
            }
        }
        return new Payload.Committed(
                commit instanceof LocalCommit local ? local.commit().tables().toList() : List.of());
    }

    /** The query layer that binds the statements of the session now. */
    QueryEngine engine() {
        LocalTransaction transaction = current;
        return transaction == null ? workspace.engine() : transaction.engine();
    }

    /** Prepares a statement of the transaction. */
    PreparedQuery prepare(PreparedQuery.Source source) {
        return TableQueue.as(current, () -> source.prepareIn(engine()));
    }

    Payload outline() {
        LocalTransaction transaction = current;
        return new Payload.Outline(transaction == null ? null : transaction.outline());
    }

    void discard() {
        LocalTransaction ending = current;
        current = null;
        if (ending != null) {
            ending.discard();
        }
    }

    Reply.Held held() {
        LocalTransaction transaction = current;
        if (transaction == null) {
            return Reply.Held.NOTHING;
        } else if (transaction.hasWork()) {
            return transaction.isDraft() ? Reply.Held.DRAFT : Reply.Held.WORK;
        }
        return transaction.savepoints() > 0 || transaction.readsEarlierState() ? Reply.Held.STATE : Reply.Held.NOTHING;
    }

    long spilledBytes() {
        LocalTransaction transaction = current;
        return transaction == null ? 0 : transaction.spilledBytes();
    }

    long heldBytes() {
        LocalTransaction transaction = current;
        return transaction == null ? 0 : transaction.heapBytes();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new QueryException(QueryErrorCode.INVALID_STATEMENT, "a request is out of order: " + otherwise);
        }
    }
}
