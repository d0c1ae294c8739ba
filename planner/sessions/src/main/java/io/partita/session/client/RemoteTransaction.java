package io.partita.session.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.RequestToken;
import io.partita.planner.statements.Draft;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.LocalTransaction;
import io.partita.session.SessionCommit;
import io.partita.session.SessionTransaction;
import io.partita.session.StatementEffect;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of a {@link RemoteSession}. It can move, to another node or into this process, until it holds something. After that
 * the loss of its session fails every statement and the commit, so that no part of it is committed alone.
 */
final class RemoteTransaction implements SessionTransaction {
    private final RemoteSession session;
    private final LocalTransaction local;

    /** It is held during waits for the network. A monitor would pin a virtual thread to its carrier before Java 24. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile SessionRequest.Mode mode;
    private volatile @Nullable SessionChannel channel;
    private volatile boolean isLocal;

    /** Null until the transaction has become a draft in a session. */
    private volatile @Nullable QueryEngine imitation;

    private volatile int savepoints;
    private volatile boolean hasBegun;
    private volatile @Nullable Execution running;

    /** Guarded by the lock, which a request holds until its reply. */
    private boolean hasEnded;

    RemoteTransaction(RemoteSession session, LocalTransaction local, Isolation isolation) {
        this.session = session;
        this.local = local;
        this.mode = new SessionRequest.Mode(true, isolation, false);
    }

    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        if (StatementEffect.of(query.lastPlan()) == StatementEffect.FOLLOWS) {
            return session.execute(query, parameters, execution);
        }
        RemoteExecution remote = run(session.request(query, List.of(parameters), false, execution, mode), execution);
        followDraft(StatementEffect.of(query.lastPlan()) == StatementEffect.DEFINES);
        return remote == null ? local.execute(query, parameters, execution) : remote.outcome();
    }

    /** The statement has happened, so its time-out must not keep this process from learning of it. */
    private void followDraft(boolean hasOtherDefinitions) {
        SessionChannel bound = channel;
        boolean isOutdated =
                bound != null && bound.held() == Reply.Held.DRAFT && (hasOtherDefinitions || imitation == null);
        RemoteSession.Answered answered = isOutdated ? ask(new SessionRequest.Outline(), CallLimit.none()) : null;
        if (answered != null
                && answered.reply().orThrow() instanceof Payload.Outline outline
                && outline.catalog() != null) {
            imitation = Draft.imitation(session.engine(), outline.catalog());
        }
    }

    /** The session has the locks, so it waits in the place of this process. */
    @Override
    public void queueFor(String table, Execution execution) {
        if (channel == null) {
            local.queueFor(table, execution);
        } else if (hasWork() && session.engine().catalog().isOnEngine()) {
            SessionOptions options =
                    SessionOptions.DEFAULT.withTransactions(execution.options().transactions());
            int position = savepoints;
            save(position);
            savepoints = position;
            try {
                execute(
                        session.engine().prepare("LOCK TABLE \"" + table + "\" IN ROW SHARE MODE", options),
                        List.of(),
                        Execution.of(options));
                restore(position);
            } catch (QueryException failure) {
                if (!failure.isDenial() && failure.code() != QueryErrorCode.UNKNOWN_TABLE) {
                    throw failure;
                }
            }
        }
    }

    @Override
    public QueryEngine engine() {
        return Objects.requireNonNullElse(imitation, local.engine());
    }

    @Override
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        return BatchParts.execute(parameters, part -> {
            RemoteExecution remote = run(session.request(query, part, true, execution, mode), execution);
            followDraft(StatementEffect.of(query.lastPlan()) == StatementEffect.DEFINES);
            return remote == null ? local.executeEach(query, part, execution) : remote.batch();
        });
    }

    private @Nullable RemoteExecution run(SessionRequest request, Execution execution) {
        lock.lock();
        try {
            hasBegun = true;
            running = execution;
            try {
                RemoteSession.Answered answered = ask(request, execution);
                return answered == null ? null : new RemoteExecution(answered.channel(), execution, answered.reply());
            } finally {
                running = null;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Null if the transaction runs in this process. */
    private RemoteSession.@Nullable Answered ask(SessionRequest request, CallLimit limit) {
        lock.lock();
        try {
            SessionChannel bound = channel;
            if (hasEnded) {
                throw new QueryException(
                        QueryErrorCode.CANCELLED, "another thread has ended the transaction of the statement");
            } else if (bound != null && bound.held() != Reply.Held.NOTHING) {
                try {
                    return new RemoteSession.Answered(bound, bound.exchange(request, limit));
                } catch (SessionLost lost) {
                    throw lost.ofTransaction();
                }
            }
            RemoteSession.Answered answered = isLocal ? null : session.atAnyNode(request, limit, true);
            isLocal = answered == null;
            if (isLocal && bound != null) {
                bound.release(new SessionRequest.Discard());
            }
            channel = answered == null ? null : answered.channel();
            return answered;
        } finally {
            lock.unlock();
        }
    }

    private void perform(SessionRequest request, Runnable locally) {
        RemoteSession.Answered answered = ask(request, CallLimit.current());
        if (answered == null) {
            locally.run();
        } else {
            answered.reply().orThrow();
        }
    }

    @Override
    public boolean hasBegun() {
        return hasBegun;
    }

    @Override
    public boolean hasWork() {
        SessionChannel bound = channel;
        return bound == null ? local.hasWork() : bound.held().isWork();
    }

    @Override
    public void setIsolation(Isolation isolation) {
        local.setIsolation(isolation);
        mode = new SessionRequest.Mode(true, isolation, mode.isReadOnly());
    }

    @Override
    public void setReadOnly(boolean readOnly) {
        local.setReadOnly(readOnly);
        mode = new SessionRequest.Mode(true, mode.isolation(), readOnly);
    }

    @Override
    public void save(int position) {
        perform(new SessionRequest.Save(mode, position), () -> local.save(position));
        savepoints = position + 1;
    }

    @Override
    public void restore(int position) {
        perform(new SessionRequest.Restore(position), () -> local.restore(position));
        followDraft(true);
    }

    @Override
    public @Nullable SessionCommit end(String token) {
        lock.lock();
        try {
            hasEnded = true;
            SessionChannel bound = channel;
            return bound == null
                    ? local.end(token)
                    : new RemoteCommit(
                            session,
                            bound,
                            new RequestToken(bound.home()
                                    .steer(RequestToken.unique(UUID.fromString(token))
                                            .text())),
                            imitation != null);
        } finally {
            lock.unlock();
        }
    }

    /** A server does the same for the transaction that it has. */
    @Override
    public void admit(Execution definition) {
        local.admit(definition);
    }

    /** Stops another thread's statement first, which may be waiting for a lock. */
    @Override
    public void discard() {
        Execution statement = running;
        if (statement != null) {
            statement.cancel();
        }
        lock.lock();
        try {
            hasEnded = true;
            local.discard();
            SessionChannel bound = channel;
            if (bound != null) {
                bound.release(new SessionRequest.Discard());
            }
        } finally {
            lock.unlock();
        }
    }
}
