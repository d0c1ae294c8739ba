package io.partita.engine.api.session;

import org.jspecify.annotations.Nullable;

/**
 * The user for whom a thread works. The sessions of one access key share a store, which finds the client's address of each call here.
 */
public final class CurrentUser {
    /** Holds null between tasks, so that a pooled thread keeps no class loader alive. */
    private static final ThreadLocal<SessionService.@Nullable User> CURRENT = new ThreadLocal<>();

    private CurrentUser() {}

    /** Returns null in a thread that works for no session. */
    public static SessionService.@Nullable User get() {
        return CURRENT.get();
    }

    /** Sets the user of this thread. The caller sets null when its work ends. */
    public static void set(SessionService.@Nullable User user) {
        CURRENT.set(user);
    }

    /** Returns a task that works for a user in the pooled thread that runs it. */
    public static Runnable bind(SessionService.@Nullable User user, Runnable task) {
        return user == null
                ? task
                : () -> {
                    set(user);
                    try {
                        task.run();
                    } finally {
                        set(null);
                    }
                };
    }
}
