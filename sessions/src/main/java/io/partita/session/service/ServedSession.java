package io.partita.session.service;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionService;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.session.wire.Messages;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The life of one session: one request at a time, and then its end. A request that has begun always gets its reply before the
 * farewell, so the client knows what has happened. Safe to share between threads.
 */
final class ServedSession implements SessionService.Listener {
    private static final System.Logger LOG = System.getLogger(ServedSession.class.getName());

    private final SessionService.User user;
    private final SessionService.Client client;
    private final SessionState state;
    private final Executor workers;
    private final Consumer<ServedSession> onEnd;
    private boolean isBusy;
    private boolean handsOver;
    private boolean isConnected = true;
    private boolean hasEnded;
    private @Nullable String reasonToEnd;

    ServedSession(
            SessionService.User user,
            SessionService.Client client,
            SessionState state,
            Executor workers,
            Consumer<ServedSession> onEnd) {
        this.user = user;
        this.client = client;
        this.state = state;
        this.workers = workers;
        this.onEnd = onEnd;
    }

    SessionState state() {
        return state;
    }

    @Override
    public synchronized void received(SessionFrame frame) {
        checkUser();
        if (hasEnded) {
            return;
        }
        switch (frame.type()) {
            case Messages.HEARTBEAT -> client.send(Messages.signal(Messages.HEARTBEAT));
            case Messages.CANCEL -> state.stopper().stop(Stopper.Cause.CANCEL);
            case Messages.TIME_OUT -> state.stopper().stop(Stopper.Cause.TIME_OUT);
            case Messages.REQUEST -> begin(frame);
            default -> end("a message has the unknown type " + frame.type());
        }
    }

    private void begin(SessionFrame request) {
        if (isBusy) {
            end("a request came before the reply to the last one");
            return;
        }
        state.stopper().reset();
        workers.execute(() -> answer(request));
        isBusy = true;
    }

    private void answer(SessionFrame request) {
        SessionFrame reply;
        try {
            reply = state.answer(request);
        } catch (RuntimeException | Error defect) {
            LOG.log(System.Logger.Level.ERROR, "A request of a session failed", defect);
            end("the server has failed; its log has the cause");
            reply = state.afterDefect();
        }
        if (finish(reply)) {
            release();
        }
    }

    private synchronized boolean finish(SessionFrame reply) {
        isBusy = false;
        if (isConnected) {
            client.send(reply);
        }
        return endIfDue();
    }

    void checkUser() {
        if (!user.isValid()) {
            end(QueryException.of(
                    new StoreException(ErrorCode.ACCESS_DENIED, "the access key was revoked or has expired")));
        }
    }

    @Override
    public synchronized void handOver() {
        handsOver = true;
        releaseIfDue();
    }

    @Override
    public void end(String reason) {
        end(new QueryException(QueryErrorCode.CANCELLED, reason));
    }

    /** Ends the session. Its running statement fails with the reason. */
    synchronized void end(QueryException reason) {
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
        if (endIfDue()) {
            workers.execute(this::release);
        }
    }

    /** Returns true once, to the caller that has to {@link #release} the session. */
    private boolean endIfDue() {
        if (hasEnded || isBusy || (isConnected && reasonToEnd == null && !(handsOver && state.isEmpty()))) {
            return false;
        }
        hasEnded = true;
        if (isConnected) {
            client.sendLast(Messages.farewell(Objects.requireNonNullElse(reasonToEnd, "the server stops")));
        }
        return true;
    }

    private void release() {
        try {
            state.close();
        } finally {
            onEnd.accept(this);
        }
    }
}
