package io.partita.session.service;

import io.partita.engine.api.session.SessionService;

/** Gives a server its sessions; found with {@link java.util.ServiceLoader}. */
public final class SessionsProvider implements SessionService.Provider {
    @Override
    public Sessions start(int maxSessions) {
        return new Sessions(new SessionLimits(maxSessions, Runtime.getRuntime().maxMemory()));
    }
}
