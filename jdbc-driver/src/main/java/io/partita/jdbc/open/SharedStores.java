package io.partita.jdbc.open;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.image.DatabaseImage;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.scope.TemporarySweep;
import io.partita.jdbc.open.StoreTarget.Directory;
import io.partita.jdbc.open.StoreTarget.Endpoint;
import io.partita.jdbc.open.StoreTarget.NamedMemory;
import io.partita.jdbc.open.StoreTarget.PrivateMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The open stores of a JVM: one for each place, however many connections there are. A store in a directory or behind an
 * endpoint is opened by the first connection and closed with the last; a named store in memory stays; a private one is its connection's.
 * Safe to share between threads; who opens a place waits for who is opening or closing it.
 */
public final class SharedStores {
    /** Those of this JVM: a directory can be open once only in it, so there is one registry. */
    public static final SharedStores OF_THIS_JVM = new SharedStores();

    private final ConcurrentMap<StoreTarget, Shared> stores = new ConcurrentHashMap<>();

    /** An open store and how many connections have it. */
    private record Shared(OpenStore store, int leases) {}

    /**
     * A share of the store.
     *
     * @throws StoreException if it cannot be opened: LOCKED, FOREIGN_DATA, CORRUPTION, STORAGE_FULL; UNAVAILABLE or
     *     ACCESS_DENIED if an endpoint does not answer, or not to this caller
     */
    public StoreLease lease(StoreTarget target) {
        return lease(target, ConnectionSettings.DEFAULT);
    }

    /** The same for a client whose dialect a new database takes, and whose mirrors the store follows from now on. */
    public StoreLease lease(StoreTarget target, ConnectionSettings creator) {
        MirrorSource source = MirrorProperties.source(
                target, creator, endpoint -> open(endpoint).items());
        StoreLease lease = share(target, creator);
        try {
            if (source != null) {
                lease.items().mirrors().follow(source);
            }
            return lease;
        } catch (RuntimeException failure) {
            lease.close();
            throw failure;
        }
    }

    private StoreLease share(StoreTarget target, ConnectionSettings creator) {
        if (target instanceof NamedMemory memory) {
            if (stores.containsKey(new NamedMemory(memory.name(), !memory.throttles()))) {
                throw openOtherwise("The database " + memory.name(), "throttle");
            }
            OpenStore store = stores.computeIfAbsent(target, absent -> new Shared(open(absent, creator), 0))
                    .store();
            return new StoreLease(store, () -> {});
        } else if (target instanceof PrivateMemory) {
            OpenStore own = open(target, creator);
            return new StoreLease(own, own::close);
        }
        StoreTarget one = target instanceof Directory directory ? canonical(directory) : target;
        if (one instanceof Directory directory) {
            checkProperties(directory);
        }
        Shared shared = stores.compute(
                one,
                (key, open) ->
                        open == null ? new Shared(open(key, creator), 1) : new Shared(open.store, open.leases + 1));
        StoreLease lease = new StoreLease(shared.store(), () -> release(one));
        try {
            // Tests the address and the credentials of an endpoint; outside of the map, so that callers wait in
            // parallel.
            shared.store().items().capabilities();
            return lease;
        } catch (RuntimeException failure) {
            lease.close();
            throw failure;
        }
    }

    private void checkProperties(Directory wanted) {
        for (StoreTarget target : stores.keySet()) {
            if (target instanceof Directory open && open.path().equals(wanted.path())) {
                if (!Objects.equals(open.archive(), wanted.archive())) {
                    throw openOtherwise("The data directory " + wanted.path(), "archive");
                } else if (open.throttles() != wanted.throttles()) {
                    throw openOtherwise("The data directory " + wanted.path(), "throttle");
                } else if (open.cacheBytes() != wanted.cacheBytes()) {
                    throw openOtherwise("The data directory " + wanted.path(), "storageCacheBytes");
                }
            }
        }
    }

    private static StoreException openOtherwise(String database, String property) {
        return new StoreException(
                ErrorCode.LOCKED,
                database + " is open with another " + property + "; give all connections the same property "
                        + property);
    }

    private void release(StoreTarget target) {
        AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
        stores.computeIfPresent(target, (key, open) -> {
            if (open.leases > 1) {
                return new Shared(open.store, open.leases - 1);
            }
            try {
                open.store.close();
            } catch (RuntimeException notClosed) {
                // Forgotten nevertheless: nobody may lease what is half closed.
                failure.set(notClosed);
            }
            return null;
        });
        RuntimeException notClosed = failure.get();
        if (notClosed != null) {
            throw notClosed;
        }
    }

    /** Two paths to one directory are one place, also before it is made. */
    private static Directory canonical(Directory directory) {
        for (Path known = directory.path(); known != null; known = known.getParent()) {
            if (Files.exists(known)) {
                try {
                    return new Directory(
                            known.toRealPath()
                                    .resolve(known.relativize(directory.path()))
                                    .normalize(),
                            directory.readOnly(),
                            directory.archive(),
                            directory.throttles(),
                            directory.cacheBytes());
                } catch (IOException unreadable) {
                    // Opening it says what is wrong.
                    return directory;
                }
            }
        }
        return directory;
    }

    /** No other connection gets the store before it has its settings. */
    private OpenStore open(StoreTarget target, ConnectionSettings creator) {
        boolean isNew = target instanceof Directory directory
                ? !directory.readOnly() && !directory.hasDatabase()
                : !(target instanceof Endpoint);
        OpenStore store = open(target);
        try {
            String template = creator.text(ConnectionProperty.TEMPLATE);
            if (!template.isEmpty()) {
                DatabaseImage.copy(inMemory(template), store.items(), any -> true);
            } else if (isNew) {
                Databases.of(store.items(), "")
                        .found(Map.of(DatabaseSettings.DIALECT, creator.text(ConnectionProperty.DIALECT)));
            }
            return store;
        } catch (RuntimeException failure) {
            store.close();
            throw failure;
        }
    }

    private ItemStore inMemory(String name) {
        Shared shared = stores.getOrDefault(new NamedMemory(name, false), stores.get(new NamedMemory(name, true)));
        if (shared == null) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "There is no template " + name + "; first create its tables at " + ConnectionUrl.PREFIX + "mem:"
                            + name);
        }
        return shared.store().items();
    }

    private static OpenStore open(StoreTarget target) {
        StoreLocation location = location(target);
        // The loader of this class, because the thread's own knows nothing of a driver that a tool has loaded.
        for (ItemStoreProvider provider :
                ServiceLoader.load(ItemStoreProvider.class, SharedStores.class.getClassLoader())) {
            if (provider.accepts(location)) {
                if (target instanceof Directory directory && directory.readOnly()) {
                    return new OpenStore(provider.openReadOnly((StoreLocation.Directory) location));
                }
                return new OpenStore(
                        target instanceof Directory
                                ? withoutTemporaryTables(provider.open(location))
                                : provider.open(location));
            }
        }
        throw new StoreException(
                ErrorCode.NOT_SUPPORTED,
                "no engine on the class path opens " + location + "; add "
                        + (target instanceof Endpoint ? "partita-engine-remote" : "partita-engine-cluster")
                        + ", or use the -all jar");
    }

    /** Drops what a killed process has left. No connection sees those tables, so a failure can wait for the next opening. */
    private static ItemStore withoutTemporaryTables(ItemStore store) {
        try {
            TemporarySweep.dropAll(store);
        } catch (StoreException kept) {
            System.getLogger(SharedStores.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "Temporary tables of an earlier process stay: {0}",
                            kept.getMessage());
        }
        return store;
    }

    private static StoreLocation location(StoreTarget target) {
        if (target instanceof Directory directory) {
            return new StoreLocation.Directory(
                    directory.path(), directory.archive(), directory.throttles(), directory.cacheBytes());
        }
        if (target instanceof Endpoint endpoint) {
            return endpoint.location();
        }
        return new StoreLocation.Memory(
                target instanceof NamedMemory memory ? memory.throttles() : ((PrivateMemory) target).throttles());
    }
}
