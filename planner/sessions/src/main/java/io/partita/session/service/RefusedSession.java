package io.partita.session.service;

import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionService;
import java.util.List;
import java.util.concurrent.Executor;

/** A session that reads nothing. It sends the frames of its refusal, and ends. */
record RefusedSession(SessionService.Client client, List<SessionFrame> refusal, Executor workers)
        implements SessionService.Listener {
    @Override
    public void connected() {
        workers.execute(() -> {
            refusal.forEach(client::send);
            client.close(true);
        });
    }

    @Override
    public void handOver() {
        // It ends by itself.
    }

    @Override
    public void disconnected() {
        // It holds nothing.
    }
}
