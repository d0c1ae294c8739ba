package io.partita.session.service;

import io.partita.engine.api.session.SessionRules;
import io.partita.engine.api.session.SessionService;
import io.partita.session.registry.SessionRegistry;

/** Gives a server its sessions; found with {@link java.util.ServiceLoader}. */
public final class SessionsProvider implements SessionService.Provider {
    @Override
    public Sessions start(SessionRules rules) {
        return new Sessions(
                new SessionLimits(rules.most(), Runtime.getRuntime().maxMemory()), new SessionRegistry(rules));
    }
}
