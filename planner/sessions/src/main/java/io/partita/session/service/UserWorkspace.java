package io.partita.session.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.session.SessionService;
import io.partita.planner.statements.QueryEngine;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The query layer that the sessions of one user with one table prefix share. Users share none, because catalogs, samples and plans
 * show what their user may read. Safe to share between threads.
 */
public final class UserWorkspace {

    private final SessionService.User user;
    private final String prefix;

    private final @Nullable Object policies;

    private @Nullable ItemStore store;
    private volatile @Nullable QueryEngine engine;

    UserWorkspace(SessionService.User user, String prefix) {
        this.user = user;
        this.prefix = prefix;
        this.policies = user.policies();
    }

    /** The first statement opens it, because the thread of a handshake must not wait. */
    public QueryEngine engine() {
        QueryEngine opened = engine;
        return opened == null ? open() : opened;
    }

    /** The store below the query layer, without the prefix. */
    public synchronized ItemStore store() {
        open();
        return Objects.requireNonNull(store);
    }

    private synchronized QueryEngine open() {
        if (engine == null) {
            store = user.openStore(prefix);
            engine = new QueryEngine(store, null, prefix);
        }
        return engine;
    }

    boolean isOpen() {
        return engine != null;
    }

    /** Prepares it for a first session again. Returns false if the user's policies have changed since it was made. */
    @SuppressWarnings("ReferenceEquality") // Policies are replaced when they change.
    boolean resume(SessionService.User next) {
        if (next.policies() != policies) {
            return false;
        }
        engine().catalog().forgetUnwatched();
        return true;
    }

    synchronized void close() {
        if (engine != null && store != null) {
            engine.close();
            store.close();
        }
    }
}
