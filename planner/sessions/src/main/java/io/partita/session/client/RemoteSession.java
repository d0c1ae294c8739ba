package io.partita.session.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.session.SessionLink;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.older.OlderStatements;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.statements.execute.PlanExecutor;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.session.LocalSession;
import io.partita.session.SessionTransaction;
import io.partita.session.SqlSession;
import io.partita.session.StatementEffect;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Protocol;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A session in a server. It moves to another node when its own ends it. A statement runs in this process if no node gives a session, or if the
 * session cannot take it now. A query that follows changes always runs here, because it would take the turn of all other statements.
 */
public final class RemoteSession implements SqlSession {
    private static final int ATTEMPTS = 3;

    /** After a refusal, this much time passes before the next request for a session. */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final SessionSource source;
    private final LocalSession local;

    /** It is held during waits for the network. A monitor would pin a virtual thread to its carrier before Java 24. */
    private final ReentrantLock lock = new ReentrantLock();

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
        return channel(CallLimit.current()) != null;
    }

    private @Nullable SessionChannel channel(CallLimit limit) {
        lock.lock();
        try {
            if (isClosed) {
                throw new QueryException(QueryErrorCode.SESSION_CLOSED, "the connection is closed");
            } else if ((channel == null || !channel.isOpen()) && !isRefused()) {
                channel = dial(limit);
                nextDial = source.nanoTime().getAsLong() + (channel == null ? REFUSAL_NANOS : 0);
            }
            return channel;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable SessionChannel dial(CallLimit limit) {
        try {

            for (Protocol protocol : Protocol.NEWEST_FIRST) {
                SessionLink link = limit.apply(() -> source.dialler().dial(protocol.name(), source.tablePrefix()));
                if (link != null) {
                    return new SessionChannel(link, protocol, source);
                }
            }
            return null;
        } catch (StoreException unreachable) {
            throw QueryException.of(unreachable);
        }
    }

    private boolean isRefused() {
        return source.nanoTime().getAsLong() - nextDial < 0;
    }

    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        return run(
                query,
                request(query, List.of(parameters), false, execution, SessionRequest.Mode.AUTO_COMMIT),
                execution,
                remote -> remote == null ? local.execute(query, parameters, execution) : remote.outcome());
    }

    @Override
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        return BatchParts.execute(
                parameters,
                part -> run(
                        query,
                        request(query, part, true, execution, SessionRequest.Mode.AUTO_COMMIT),
                        execution,
                        remote -> remote == null ? local.executeEach(query, part, execution) : remote.batch()));
    }

    /** @param result gets null if it has to run the statement in this process */
    private <T> T run(
            PreparedQuery query,
            SessionRequest.Execute request,
            Execution execution,
            Function<@Nullable RemoteExecution, T> result) {
        Plan plan = query.lastPlan();
        StatementEffect effect = StatementEffect.of(plan);

        boolean isLocal = false;
        try {
            Answered answered = effect == StatementEffect.FOLLOWS
                    ? null
                    : atAnyNode(request, execution, effect == StatementEffect.READS);
            isLocal = answered == null || isUnwritten(plan, answered.reply());
            return result.apply(isLocal ? null : new RemoteExecution(answered.channel(), execution, answered.reply()));
        } finally {

            // The catalog of this process still describes statements and tables.
            if (!isLocal && effect == StatementEffect.DEFINES) {
                local.engine().catalog().invalidateAll();
            } else if (!isLocal && plan instanceof Plan.Writing writing) {
                wrote(
                        writing.write().table().name(),
                        writing.write().growth(request.parameters().size()));
            }
        }
    }

    /** Whether a node has refused writes of single rows because it cannot reach the data. The driver then asks the other nodes. */
    private static boolean isUnwritten(Plan plan, Reply reply) {
        return plan instanceof Plan.Writing writing
                && reply.isCutOff()
                && PlanExecutor.isSentTogether(writing.write())
                && reply.effects().tally().consumed().writeUnits() == 0;
    }

    QueryEngine engine() {
        return local.engine();
    }

    void wrote(String table, long items) {
        local.engine().catalog().wrote(table, items);
    }

    SessionRequest.Execute request(
            PreparedQuery query,
            List<List<@Nullable AttributeValue>> parameters,
            boolean isBatch,
            Execution execution,
            SessionRequest.Mode mode) {
        PreparedQuery.Source source = query.source();
        // A server of 0.6.0 does not know the mark of the rules of documents, but has those rules in its edition 2.
        boolean hasDocumentRules = OlderStatements.isMarked(source.text())
                || (query.lastPlan() instanceof Plan.CreatingView creating
                        && creating.view().hasDocumentRules()
                        && source.text().contains(RuleText.DOCUMENT_RULES_MARK));
        return new SessionRequest.Execute(
                hasDocumentRules ? source.with(source.options().withDocumentRules(true)) : source,
                parameters,
                isBatch,
                new SessionRequest.Settings(
                        execution.maxRows(),
                        execution.fetchSize(),
                        execution.timeZone(),
                        execution.drawn().own(),
                        execution.settings(),
                        execution.loadRows()),
                mode,
                0);
    }

    /**
     * Makes a request that depends on no earlier one.
     *
     * @param isRepeatable whether it leaves nothing behind in a session that is lost
     * @return null if nothing has happened, and the request is left to this process
     */
    @Nullable
    Answered atAnyNode(SessionRequest request, CallLimit limit, boolean isRepeatable) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            SessionChannel current = channel(limit);
            if (current == null) {
                return null;
            }
            try {
                Reply reply = current.offer(request, limit);
                boolean isLeft =
                        reply == null || (isRepeatable && reply.isCutOff() && current.held() == Reply.Held.NOTHING);
                if (isLeft
                        && reply != null
                        && request instanceof SessionRequest.Execute execute
                        && execute.mode().inTransaction()) {
                    // The next transaction must not continue what this one has begun there.
                    current.release(new SessionRequest.Discard());
                }
                return isLeft ? null : new Answered(current, reply);
            } catch (SessionLost lost) {
                if (lost.mayHaveRun() && !isRepeatable) {
                    throw lost.ofWrite();
                } else if (lost.isStopped()) {
                    throw lost.ofRead();
                }
            }
        }
        return null;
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
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            if (channel != null) {
                channel.close("the connection was closed");
            }
        } finally {
            lock.unlock();
        }
    }
}
