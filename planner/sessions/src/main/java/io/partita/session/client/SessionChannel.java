package io.partita.session.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionLink;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.session.wire.Messages;
import io.partita.session.wire.Protocol;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** One connection to one node. Threads take turns with their requests. Once it is lost, every request fails at once. */
final class SessionChannel {
    private static final int STEP_MILLIS = 25;
    private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A server keeps a connection for twice this time after its farewell. */
    private static final long TRUSTED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** With this many open results, further ones should take the memory of the client. */
    private static final int MANY_RESULTS = 100;

    /** A caller who has stopped waits only for this part of the silence time-out. */
    private static final int SILENCE_PARTS = 4;

    private final SessionLink link;
    private final SessionSource source;
    private final ReentrantLock turn = new ReentrantLock();
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();
    private volatile Reply.Standing standing = Reply.Standing.NEW;
    private final Messages messages;

    /** Requests that free something, and wait for the turn. They go before any other. */
    private final Queue<SessionRequest> releases = new ConcurrentLinkedQueue<>();

    private long lastSign;
    private boolean hasReplied;

    SessionChannel(SessionLink link, Protocol protocol, SessionSource source) {
        this.messages = new Messages(protocol);
        this.link = link;
        this.source = source;
        this.lastSign = now();
    }

    private long now() {
        return source.nanoTime().getAsLong();
    }

    boolean isOpen() {
        return end.get() == null;
    }

    /** What the transaction had at the last reply. */
    Reply.Held held() {
        return standing.held();
    }

    /**
     * Makes a request.
     *
     * @param limit cancels it; an execution also gets its progress
     * @throws QueryException if it was not sent, and the session goes on
     */
    Reply exchange(SessionRequest request, CallLimit limit) throws SessionLost {
        if (turn.isHeldByCurrentThread()) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "a progress listener cannot fetch rows or go on with a transaction in the session that it reports on; use another connection");
        }
        while (!tryTurn(limit)) {
            // Each attempt looks at the limit.
        }
        try {
            sendReleases();
            return roundTrip(messages.of(request), limit);
        } finally {
            endTurn();
        }
    }

    /** The same for a request that the driver can also execute. Returns null if the session is in use, is crowded, or does not take it. */
    @Nullable
    Reply offer(SessionRequest request, CallLimit limit) throws SessionLost {
        if (turn.isHeldByCurrentThread() || !tryTurn(limit)) {
            return null;
        }
        try {
            sendReleases();
            if (standing.isEmpty() && !link.isPreferred()) {
                close("another node is preferred");
            }
            SessionFrame frame = standing.openResults() < MANY_RESULTS ? frameIfFits(request) : null;
            return frame == null ? null : roundTrip(frame, limit);
        } finally {
            endTurn();
        }
    }

    DatabaseHome home() {
        return standing.home();
    }

    private @Nullable SessionFrame frameIfFits(SessionRequest request) {
        try {
            return messages.of(request);
        } catch (QueryException tooLargeOrTooNew) {
            return null;
        }
    }

    private Reply roundTrip(SessionFrame frame, CallLimit limit) throws SessionLost {
        boolean isSent = false;
        try {
            requireOpen();
            link.send(frame);
            isSent = true;
            Reply reply = awaitReply(limit);
            if (!hasReplied || !home().equals(reply.standing().home())) {
                source.dialler().prefer(source.tablePrefix(), reply.standing().home());
            }
            hasReplied = true;
            standing = reply.standing();
            if (reply.isCutOff()) {
                link.avoidNode();
            }
            return reply;
        } catch (IOException | StoreException broken) {
            link.avoidNode();
            throw lost(String.valueOf(broken.getMessage()), isSent, null);
        } catch (RuntimeException | Error failure) {
            // The next request would take this one's reply for its own.
            close("the client failed while it waited for a reply");
            throw failure;
        }
    }

    /** Frees something in the server, without waiting for another thread's request. The end of the session frees it too. */
    void release(SessionRequest request) {
        releases.add(request);
        releaseIfIdle();
    }

    private void endTurn() {
        turn.unlock();
        releaseIfIdle();
    }

    private void releaseIfIdle() {
        while (!releases.isEmpty() && !turn.isHeldByCurrentThread() && turn.tryLock()) {
            try {
                sendReleases();
            } finally {
                turn.unlock();
            }
        }
    }

    private void sendReleases() {
        for (SessionRequest next = releases.poll(); next != null; next = releases.poll()) {
            try {
                roundTrip(messages.of(next), CallLimit.none());
            } catch (SessionLost lost) {
                // The next request meets the same end.
            }
        }
    }

    /** Waits one step for the turn. */
    private boolean tryTurn(CallLimit limit) {
        RuntimeException stop = limit.reasonOfThisThread();
        if (stop != null) {
            throw QueryException.of(CallLimit.stopped(stop));
        }
        try {
            return turn.tryLock(STEP_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** A write to a server that went away during a pause would have an unknown outcome, so this looks for its end first. */
    private void requireOpen() throws IOException, SessionLost {
        String reason = end.get();
        if (reason != null) {
            throw new SessionLost(reason, false, null);
        }
        if (now() - lastSign > TRUSTED_NANOS) {
            while (receive(1) != null) {
                // Only late heartbeats come between requests.
            }
        }
    }

    private @Nullable SessionFrame receive(int millis) throws IOException, SessionLost {
        SessionFrame frame = link.receive(millis);
        if (frame != null && frame.type() == Messages.FAREWELL) {
            throw lost(Messages.reason(frame), false, null);
        }
        return frame;
    }

    private Reply awaitReply(CallLimit limit) throws IOException, SessionLost {
        lastSign = now();
        Wait wait = new Wait(limit);
        while (true) {
            long progress = link.progress();
            SessionFrame frame = receive(STEP_MILLIS);
            if (frame != null && frame.type() == Messages.PROGRESS && limit instanceof Execution execution) {
                execution.report(messages.progress(frame));
            }
            if (frame != null || link.progress() != progress) {
                lastSign = now();
                wait.unansweredSteps = -1;
            }
            if (frame != null && frame.type() == Messages.REPLY) {
                return messages.reply(frame);
            }
            wait.look();
        }
    }

    /** Watches the caller and the server during one request. */
    private final class Wait {
        private final CallLimit limit;
        private @Nullable RuntimeException stop;

        /** Since the heartbeat was sent, or -1. A pause of this process counts as one step, so it is not taken for silence. */
        private long unansweredSteps = -1;

        Wait(CallLimit limit) {
            this.limit = limit;
        }

        private long silenceMillis() {
            return stop == null
                    ? source.silence(link.isOnlyNode()).toMillis()
                    : source.silence(false).toMillis() / SILENCE_PARTS;
        }

        void look() throws IOException, SessionLost {
            long quiet = now() - lastSign;
            RuntimeException reason = limit.reasonToStop(quiet);
            if (reason instanceof QueryException ofStatement) {
                if (stop == null) {
                    link.send(Messages.signal(
                            ofStatement.code() == QueryErrorCode.TIMED_OUT ? Messages.TIME_OUT : Messages.CANCEL));
                }
                stop = reason;
            } else if (reason != null) {
                throw lost(String.valueOf(reason.getMessage()), true, reason);
            }
            if (unansweredSteps < 0 && quiet > HEARTBEAT_NANOS) {
                link.send(Messages.signal(Messages.HEARTBEAT));
                unansweredSteps = 0;
            } else if (unansweredSteps >= 0 && ++unansweredSteps * STEP_MILLIS > silenceMillis()) {
                link.avoidNode();
                throw lost(
                        "the server does not answer; silenceTimeout and requestTimeout say how long the driver waits",
                        true,
                        stop);
            }
        }
    }

    private SessionLost lost(String reason, boolean mayHaveRun, @Nullable RuntimeException stop) {
        close(reason);
        return new SessionLost(reason, mayHaveRun, stop);
    }

    void close(String reason) {
        end.compareAndSet(null, reason);
        link.close();
    }
}
