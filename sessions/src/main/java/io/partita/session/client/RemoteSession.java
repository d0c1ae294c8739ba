package io.partita.session.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.session.SessionLink;
import io.partita.planner.PreparedQuery;
import io.partita.planner.execute.BatchResult;
import io.partita.planner.execute.Outcome;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import io.partita.session.LocalSession;
import io.partita.session.SessionTransaction;
import io.partita.session.SqlSession;
import io.partita.session.StatementEffect;
import io.partita.session.wire.Failure;
import io.partita.session.wire.Messages;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A session in a server. It moves to another node when its own ends it, and runs its statements in this process while no node gives it
 * a session. A query that follows changes always runs here, because it would take the turn of all other statements.
 */
public final class RemoteSession implements SqlSession {
    private static final int ATTEMPTS = 3;

    /** After a refusal, this much time passes before the next request for a session. */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final SessionSource source;
    private final LocalSession local;
    private @Nullable SessionChannel channel;
    private volatile long nextDial;
    private boolean isClosed;

    /** A reply, and where it came from. */
    record Answered(SessionChannel channel, Reply reply) {}

    public RemoteSession(SessionSource source, LocalSession local) {
        this.source = source;
        this.local = local;
        this.nextDial = source.nanoTime().getAsLong();
    }

    /** Asks for a session unless there is one, and returns whether there is one now. */
    public boolean connect() {
        return channel() != null;
    }

    private synchronized @Nullable SessionChannel channel() {
        if (isClosed) {
            throw new QueryException(QueryErrorCode.SESSION_CLOSED, "the connection is closed");
        } else if ((channel == null || !channel.isOpen()) && !isRefused()) {
            SessionLink link = source.dialler().dial(Messages.PROTOCOL, source.tablePrefix());
            channel = link == null ? null : new SessionChannel(link, source);
            nextDial = source.nanoTime().getAsLong() + (link == null ? REFUSAL_NANOS : 0);
        }
        return channel;
    }

    private boolean isRefused() {
        return source.nanoTime().getAsLong() - nextDial < 0;
    }

    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        RemoteExecution remote = run(query, List.of(parameters), false, execution);
        return remote == null ? local.execute(query, parameters, execution) : remote.outcome();
    }

    @Override
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        RemoteExecution remote = run(query, parameters, true, execution);
        return remote == null ? local.executeEach(query, parameters, execution) : remote.batch();
    }

    /** Null if the statement has to run in this process. */
    private @Nullable RemoteExecution run(
            PreparedQuery query,
            List<List<@Nullable AttributeValue>> parameters,
            boolean isBatch,
            Execution execution) {
        StatementEffect effect = StatementEffect.of(query.lastPlan());
        if (effect == StatementEffect.FOLLOWS) {
            return null;
        }
        boolean isLocal = false;
        try {
            Answered answered = atAnyNode(
                    request(query, parameters, isBatch, execution, SessionRequest.Mode.AUTO_COMMIT),
                    execution,
                    effect == StatementEffect.READS);
            isLocal = answered == null;
            return isLocal ? null : new RemoteExecution(answered.channel(), execution, answered.reply());
        } finally {
            // The catalog of this process still describes statements and tables.
            if (!isLocal && effect == StatementEffect.DEFINES) {
                local.engine().catalog().invalidateAll();
            } else if (!isLocal && query.lastPlan() instanceof Plan.Writing writing) {
                wrote(writing.write().table().name(), parameters.size());
            }
        }
    }

    void wrote(String table, long items) {
        local.engine().catalog().wrote(table, items);
    }

    SessionRequest request(
            PreparedQuery query,
            List<List<@Nullable AttributeValue>> parameters,
            boolean isBatch,
            Execution execution,
            SessionRequest.Mode mode) {
        return new SessionRequest.Execute(
                query.source(),
                parameters,
                isBatch,
                new SessionRequest.Settings(execution.maxRows(), execution.fetchSize(), execution.timeZone()),
                mode,
                source.definition().get());
    }

    /**
     * Makes a request that depends on no earlier one.
     *
     * @param isRepeatable whether it leaves nothing behind in a session that is lost
     * @return null if there is no session, and nothing has happened
     */
    @Nullable
    Answered atAnyNode(SessionRequest request, CallLimit limit, boolean isRepeatable) {
        for (int attempt = 1; ; attempt++) {
            SessionChannel current = channel();
            if (current == null) {
                return null;
            }
            try {
                Reply reply = current.exchange(request, limit);
                if (reply.definition() != 0) {
                    source.definition().set(reply.definition());
                }
                if (isCutOff(reply)) {
                    current.abandon();
                }
                if (!isCutOff(reply) || !isRepeatable || attempt > 1) {
                    return new Answered(current, reply);
                }
            } catch (SessionLost lost) {
                if (lost.mayHaveRun() && !isRepeatable) {
                    throw lost.ofWrite();
                } else if (lost.isStopped() || attempt == ATTEMPTS) {
                    throw lost.ofRead();
                }
            }
        }
    }

    private static boolean isCutOff(Reply reply) {
        Failure failure = reply.payload() instanceof Payload.Failed failed
                ? failed.failure()
                : reply.payload() instanceof Payload.Rows rows ? rows.failure() : null;
        return failure != null
                && failure.code() == QueryErrorCode.STORE
                && failure.storeCode() == ErrorCode.UNAVAILABLE
                && reply.held() == Reply.Held.NOTHING;
    }

    @Override
    public String explanation(PreparedQuery query, List<@Nullable AttributeValue> parameters) {
        Answered answered =
                atAnyNode(new SessionRequest.Explain(query.source(), parameters), CallLimit.current(), true);
        return answered == null
                ? local.explanation(query, parameters)
                : ((Payload.Explained) answered.reply().orThrow()).plan();
    }

    @Override
    public SessionTransaction begin(Isolation isolation) {
        return new RemoteTransaction(this, local.begin(isolation), isolation);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (channel != null) {
            channel.close("the connection was closed");
        }
    }
}
