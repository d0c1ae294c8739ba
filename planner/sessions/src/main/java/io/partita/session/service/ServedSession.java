package io.partita.session.service;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.CurrentUser;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionService;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.session.registry.SessionControl;
import io.partita.session.wire.Messages;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The life of one session: one request at a time, and then its end. A request that has begun always gets its reply before the
 * farewell, so the client knows what has happened. Safe to share between threads.
 *
 * <p>The thread that reads a request also executes it and sends the reply. If that takes long, another thread takes over the reading, so
 * that heartbeats, a cancel and the client's departure are noticed.
 */
final class ServedSession implements SessionService.Listener, WatchedSession {
    private static final System.Logger LOG = System.getLogger(ServedSession.class.getName());

    private final SessionService.User user;
    private final SessionService.Client client;
    private final SessionState state;
    private final Executor workers;
    private final Consumer<ServedSession> onEnd;

    /** Held while a frame is sent. It is taken before this, which no thread holds while it waits for the client. */
    private final Object sending = new Object();

    private Phase phase = Phase.CONNECTING;
    private boolean handsOver;
    private boolean isConnected = true;
    private boolean hasEnded;
    private @Nullable String reasonToEnd;

    private enum Phase {
        CONNECTING,
        IDLE,
        /** The reading thread executes a request. */
        BUSY,
        /** The same, and the watch has seen that request. */
        SLOW,
        /** The request goes on, and another thread reads. */
        RELIEVED
    }

    ServedSession(
            SessionService.User user,
            SessionService.Client client,
            BiFunction<SessionControl, Consumer<SessionFrame>, SessionState> states,
            Executor workers,
            Consumer<ServedSession> onEnd) {
        this.user = user;
        this.client = client;

        this.workers = task -> workers.execute(CurrentUser.bind(user, task));
        this.onEnd = onEnd;
        this.state = states.apply(this, this::send);
    }

    @Override
    public long heldBytes() {
        return state.heldBytes();
    }

    @Override
    public long spilledBytes() {
        return state.spilledBytes();
    }

    @Override
    public synchronized void connected() {
        phase = Phase.IDLE;
        workers.execute(this::read);
        releaseIfDue();
    }

    private void read() {
        try {
            while (take(client.receive())) {
                // The next frame is for this thread too.
            }
        } catch (ProtocolException refused) {
            end(String.valueOf(refused.getMessage()));
        } catch (IOException closed) {
            client.close(false);
            disconnected();
        } catch (RuntimeException | Error defect) {
            LOG.log(System.Logger.Level.ERROR, "A session failed", defect);
            client.close(false);
        }
    }

    /** Returns whether this thread is still the one that reads. */
    private boolean take(SessionFrame frame) {
        switch (frame.type()) {
            case Messages.REQUEST -> {
                return !begin() || finish(answer(frame));
            }
            case Messages.HEARTBEAT -> send(Messages.signal(Messages.HEARTBEAT));
            case Messages.CANCEL -> cancel();
            case Messages.TIME_OUT -> state.stopper().stop(Stopper.Cause.TIME_OUT);
            default -> end("a message has the unknown type " + frame.type());
        }
        return true;
    }

    private synchronized boolean begin() {
        checkUser();
        if (phase != Phase.IDLE) {
            end("a request came before the reply to the last one");
            return false;
        } else if (hasEnded) {
            return false;
        }
        state.stopper().reset();
        phase = Phase.BUSY;
        return true;
    }

    private SessionFrame answer(SessionFrame request) {
        try {
            return state.answer(request);
        } catch (RuntimeException | Error defect) {
            LOG.log(System.Logger.Level.ERROR, "A request of a session failed", defect);
            end("the server has failed; its log has the cause");
            return state.afterDefect();
        }
    }

    private boolean finish(SessionFrame reply) {
        synchronized (sending) {
            boolean stillReads;
            synchronized (this) {
                stillReads = phase != Phase.RELIEVED;
                phase = Phase.IDLE;
                releaseIfDue();
            }
            client.send(reply);
            return stillReads;
        }
    }

    private void send(SessionFrame frame) {
        synchronized (sending) {
            client.send(frame);
        }
    }

    @Override
    public synchronized void look() {
        checkUser();
        if (phase == Phase.BUSY) {
            phase = Phase.SLOW;
        } else if (phase == Phase.SLOW) {
            workers.execute(this::read);
            phase = Phase.RELIEVED;
        }
    }

    @Override
    public void cancel() {
        state.stopper().stop(Stopper.Cause.CANCEL);
    }

    private void checkUser() {
        if (!user.isValid()) {
            end(QueryException.of(new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "the access key was revoked or has expired, or the server can no longer confirm it")));
        }
    }

    @Override
    public synchronized void handOver() {
        handsOver = true;
        releaseIfDue();
    }

    private void end(String reason) {
        end(new QueryException(QueryErrorCode.CANCELLED, reason));
    }

    @Override
    public synchronized void end(QueryException reason) {
        if (reasonToEnd == null) {
            reasonToEnd = reason.getMessage();
            state.stopper().fail(reason);
            releaseIfDue();
        }
    }

    @Override
    public synchronized void disconnected() {
        isConnected = false;
        state.stopper().stop(Stopper.Cause.DEPARTURE);
        releaseIfDue();
    }

    private void releaseIfDue() {
        boolean isDue = isConnected
                ? phase == Phase.IDLE && (reasonToEnd != null || (handsOver && state.isEmpty()))
                : phase == Phase.IDLE || phase == Phase.CONNECTING;
        if (isDue && !hasEnded) {
            hasEnded = true;
            String farewell = isConnected ? Objects.requireNonNullElse(reasonToEnd, "the server stops") : null;
            try {
                workers.execute(() -> release(farewell));
            } catch (RejectedExecutionException closed) {
                release(null);
            }
        }
    }

    /** Frees the state first, because a client that does not read delays the farewell. */
    private void release(@Nullable String farewell) {
        try {
            state.close();
        } finally {
            if (farewell != null) {
                send(Messages.farewell(farewell));
                client.close(true);
            }
            onEnd.accept(this);
        }
    }
}
