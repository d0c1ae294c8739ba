package io.partita.engine.partitions.embedded;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.file.OwnerAccess;
import io.partita.engine.api.objects.DirectoryObjects;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.objects.ObjectStores;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.capacity.CapacityOptions;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.open.OrderedStores;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Opens stores in memory and in directories; found with {@link java.util.ServiceLoader}. */
public final class EmbeddedItemStoreProvider implements ItemStoreProvider {

    @Override
    public boolean accepts(StoreLocation location) {
        return location instanceof StoreLocation.Memory || location instanceof StoreLocation.Directory;
    }

    @Override
    public ItemStore open(StoreLocation location) {
        return open(location, EmbeddedOptions.DEFAULT);
    }

    /** Opens a store that behaves otherwise than by default; fails as {@link #open(StoreLocation)} does. */
    public static BackedUpStore open(StoreLocation location, EmbeddedOptions options) {
        OrderedStore ordered = orderedStore(location, options);
        try {
            return EmbeddedStore.open(
                    ordered,
                    optionsOf(location, options),
                    InstantSource.system(),
                    background("indexes"),
                    committer(location));
        } catch (RuntimeException e) {
            ordered.close();
            throw e;
        }
    }

    @Override
    public ItemStore openReadOnly(StoreLocation.Directory location) {
        OrderedStore copy = OrderedStores.workingCopyOf(
                location.path(), EmbeddedOptions.DEFAULT.budget().withCaches(location.cacheBytes()));
        try {
            return EmbeddedStore.openReadOnly(
                    copy, optionsOf(location, EmbeddedOptions.DEFAULT), background("indexes"));
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    private static EmbeddedOptions optionsOf(StoreLocation location, EmbeddedOptions options) {
        boolean throttles = location instanceof StoreLocation.Directory directory
                ? directory.throttles()
                : location.equals(new StoreLocation.Memory(true));
        EmbeddedOptions placed = location instanceof StoreLocation.Directory directory
                ? options.withGraphs(directory.path().resolve("vectors"))
                : options;
        return withArchive(location, throttles ? placed.withCapacity(CapacityOptions.THROTTLING) : placed);
    }

    private static EmbeddedOptions withArchive(StoreLocation location, EmbeddedOptions options) {
        if (options.archive().objects() == null && location instanceof StoreLocation.Directory directory) {
            ObjectStore objects = directory.archive() == null
                    ? new DirectoryObjects(directory.path().resolve("archive"))
                    : ObjectStores.at(directory.archive());
            return options.withArchive(options.archive().in(objects));
        }
        return options;
    }

    /** One thread, begun when there is something to do, which does not keep the process alive. */
    static ScheduledExecutorService background(String name) {
        return Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "partita-" + name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** A thread while there is something to sync that nobody waits for; in memory there never is. */
    private static Executor committer(StoreLocation location) {
        if (location instanceof StoreLocation.Memory) {
            return Runnable::run;
        }
        ThreadPoolExecutor committer =
                new ThreadPoolExecutor(1, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "partita-commits");
                    thread.setDaemon(true);
                    return thread;
                });
        committer.allowCoreThreadTimeOut(true);
        return committer;
    }

    private static OrderedStore orderedStore(StoreLocation location, EmbeddedOptions options) {
        if (location instanceof StoreLocation.Directory directory) {
            OrderedStore store =
                    OrderedStores.at(directory.path(), options.budget().withCaches(directory.cacheBytes()));
            OwnerAccess.report(directory.path());
            return store;
        } else if (location instanceof StoreLocation.Memory) {
            return OrderedStores.inMemory();
        }
        throw new IllegalArgumentException("an embedded store is in memory or in a directory, not at " + location);
    }
}
