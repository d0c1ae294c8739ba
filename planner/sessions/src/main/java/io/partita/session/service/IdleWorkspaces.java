package io.partita.session.service;

import io.partita.engine.api.session.SessionService.User;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps a few workspaces for a while after their last session, so that a program without a pool does not plan all its statements for each connection. Safe to share between threads. */
final class IdleWorkspaces {
    /** A catalog that is unused for longer forgets its tables, and so its plans. */
    static final Duration LIFETIME = Duration.ofSeconds(30);

    static final int MOST = 4;

    private final LongSupplier nanoTime;

    /** The oldest comes first. */
    private final Deque<IdleWorkspace> kept = new ArrayDeque<>();

    private record IdleWorkspace(Object key, UserWorkspace workspace, long since) {}

    IdleWorkspaces(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** A workspace that has run no statement has nothing to keep or to close. */
    synchronized void add(Object key, UserWorkspace workspace) {
        if (workspace.isOpen()) {
            kept.add(new IdleWorkspace(key, workspace, nanoTime.getAsLong()));
        }
    }

    /** Removes and returns a workspace that the user can go on with, or returns null. */
    synchronized @Nullable UserWorkspace take(Object key, User user) {
        for (Iterator<IdleWorkspace> all = kept.iterator(); all.hasNext(); ) {
            IdleWorkspace idle = all.next();
            if (idle.key().equals(key) && idle.workspace().resume(user)) {
                all.remove();
                return idle.workspace();
            }
        }
        return null;
    }

    synchronized boolean isEmpty() {
        return kept.isEmpty();
    }

    /** Closes the expired workspaces, and the oldest ones beyond a number. */
    void trim(int most) {
        List<UserWorkspace> ended = new ArrayList<>();
        synchronized (this) {
            while (kept.size() > most
                    || (!kept.isEmpty() && nanoTime.getAsLong() - kept.element().since() >= LIFETIME.toNanos())) {
                ended.add(kept.remove().workspace());
            }
        }
        ended.forEach(UserWorkspace::close);
    }
}
