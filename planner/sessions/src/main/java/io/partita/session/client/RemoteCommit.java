package io.partita.session.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.request.RequestToken;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.transaction.commit.Resolution;
import io.partita.session.SessionCommit;
import io.partita.session.wire.Payload;
import io.partita.session.wire.Reply;
import io.partita.session.wire.SessionRequest;

/** The commit of a transaction in a server. The client knows only its token, and so can settle it, but not send it again. */
record RemoteCommit(RemoteSession session, SessionChannel channel, RequestToken unique, boolean hasDefinitions)
        implements SessionCommit {
    @Override
    public String token() {
        return unique.text();
    }

    @Override
    public void send(SessionOptions options) {
        Reply.Held held = channel.held();
        try {
            Reply reply = exchange(options);
            if (CallLimit.current() instanceof Execution execution) {
                reply.effects().warnings().forEach(execution::warn);
            }
            Payload.Committed committed = (Payload.Committed) reply.orThrow();
            committed.tables().forEach(table -> session.wrote(table, 0));
        } catch (SessionLost lost) {
            if (held != Reply.Held.NOTHING) {
                switch (held.isWork() && lost.mayHaveRun() ? resolve(session.engine()) : Resolution.NOT_COMMITTED) {
                    case COMMITTED -> {}
                    case NOT_COMMITTED -> throw lost.ofTransaction();
                    case UNKNOWN -> throw lost.ofWrite();
                }
            }
        } finally {

            if (hasDefinitions) {
                session.engine().catalog().invalidateAll();
            }
        }
    }

    private Reply exchange(SessionOptions options) throws SessionLost {
        try {
            return channel.exchange(new SessionRequest.Commit(token(), options, false), CallLimit.current());
        } catch (QueryException unsent) {
            channel.release(new SessionRequest.Discard());
            throw unsent;
        }
    }

    @Override
    public Resolution resolve(QueryEngine asking) {
        return asking.settle(unique);
    }
}
