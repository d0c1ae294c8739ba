package io.partita.jdbc.open;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.statements.QueryEngine;
import io.partita.session.LocalSession;
import io.partita.session.SqlSession;
import io.partita.session.client.RemoteSession;
import io.partita.session.client.SessionSource;
import io.partita.session.service.UserWorkspace;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** One connection's share of an open store. Safe to share between threads. */
public final class StoreLease implements AutoCloseable {
    private final OpenStore store;
    private final Runnable release;
    private final AtomicInteger holders;
    private final AtomicBoolean released = new AtomicBoolean();

    private volatile DatabaseSettings stored = DatabaseSettings.OF_OTHER_STORE;

    StoreLease(OpenStore store, Runnable release) {
        this(store, release, new AtomicInteger());
    }

    private StoreLease(OpenStore store, Runnable release, AtomicInteger holders) {
        holders.incrementAndGet();
        this.holders = holders;
        this.store = store;
        this.release = release;
    }

    /** A share of a workspace in a server, which stays open after it. */
    public static StoreLease of(UserWorkspace workspace, String prefix) {
        return new StoreLease(new OpenStore(workspace.store(), prefix, workspace.engine()), () -> {});
    }

    public ItemStore items() {
        return store.items();
    }

    /** Returns another share of the store. This one must still be open. */
    public StoreLease again() {
        return new StoreLease(store, release, holders);
    }

    /** Asks the database of a prefix for its {@link #settings}, and returns this share. A failure gives the share back. */
    public StoreLease readSettings(String prefix) {
        try {
            stored = store.settings(prefix);
            return this;
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    public DatabaseSettings settings() {
        return stored;
    }

    /** The query layer with the table prefix and the cache of some settings. */
    public QueryEngine engine(ConnectionSettings settings) {
        return store.engine(settings.prefix(), settings.cache());
    }

    /**
     * Opens the session that the property execution asks for.
     *
     * @throws StoreException UNAVAILABLE if it demands a session in a server, and there is none
     */
    public SqlSession session(ConnectionSettings settings) {
        LocalSession local = new LocalSession(engine(settings));
        String execution = settings.text(ConnectionProperty.EXECUTION);
        // A session makes no requests that the driver could repeat.
        boolean setsRetries =
                !settings.text(ConnectionProperty.RETRIES).equals(ConnectionProperty.RETRIES.defaultValue());
        boolean isPaced = settings.number(ConnectionProperty.WRITE_UNITS_PER_SECOND) > 0;
        boolean runsHere = execution.equals("driver")
                || (execution.equals("auto") && setsRetries)
                || settings.cache() != null
                || isPaced;
        SessionSource source = store.sessions(
                settings.prefix(),
                Duration.ofSeconds(settings.number(ConnectionProperty.SILENCE_TIMEOUT)),
                Duration.ofSeconds(settings.number(ConnectionProperty.REQUEST_TIMEOUT)));
        RemoteSession remote = source == null || runsHere ? null : new RemoteSession(source, local);
        if (execution.equals("server") && (remote == null || !remote.connect())) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "execution=server got no session. That needs jdbc:partita:// without cache, proxy or writeUnitsPerSecond, a valid key, and a server with room for a session; execution=auto works without one");
        }

        return remote == null ? local : remote;
    }

    /** Whether the store answers; reads no items. */
    public boolean answers() {
        try {
            store.items().ping();
            return true;
        } catch (StoreException refused) {
            // Who refuses answers, too.
            return refused.code() == ErrorCode.ACCESS_DENIED || refused.code() == ErrorCode.THROTTLED;
        }
    }

    /** Gives the share back; the last one closes a store that is not to stay. A second call does nothing. */
    @Override
    public void close() {
        if (released.compareAndSet(false, true) && holders.decrementAndGet() == 0) {
            release.run();
        }
    }
}
