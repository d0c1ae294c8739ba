package io.partita.engine.consensus.disk;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.load.job.JobRunner;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.UnloggedStore;
import io.partita.engine.storage.open.OrderedStores;
import io.partita.engine.vectors.DerivedGraphs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store of a replica, and how another one takes its place: the file {@code STORE} names the directory of the
 * store that counts, and is replaced as a whole when the other one is complete and synced. Other stores are what a crash
 * has left, and are removed.
 *
 * <p>{@link #replica} may be called by any thread, the rest by one at a time.
 */
public final class ReplicaStore implements AutoCloseable {
    private static final String POINTER = "STORE";
    private static final String PREFIX = "store-";

    private final Path directory;
    private final int replicaSetId;
    private final DerivedGraphs graphs;
    private final StoreBudget budget;
    private Consumer<Replica> listener = replica -> {};
    private int number;
    private final Consumer<StoreException> onDamage;
    private UnloggedStore store;
    private volatile Replica replica;

    private ReplicaStore(
            Path directory, int replicaSetId, StoreBudget budget, Consumer<StoreException> onDamage, int number) {
        this.directory = directory;
        this.replicaSetId = replicaSetId;
        this.budget = budget;
        this.onDamage = onDamage;
        this.number = number;
        WatchedStore opened = new WatchedStore(OrderedStores.unloggedAt(path(number), budget), onDamage);
        this.store = opened;
        this.replica = openReplica(opened);
        this.graphs = new DerivedGraphs(directory.resolve("vectors"), JobRunner.stepsOfReplicas());
        replica.vectors().derive(graphs, replica.catalog());
    }

    /**
     * The store of a replica set in a group's directory, created if missing.
     *
     * @param onDamage called when a thread that uses the store finds it damaged later
     */
    static ReplicaStore open(Path directory, int replicaSetId, StoreBudget budget, Consumer<StoreException> onDamage) {
        Path pointer = directory.resolve(POINTER);
        String current = DurableText.read(pointer);
        int number = current == null ? 0 : number(pointer, current);
        removeOthers(directory, PREFIX + number);
        if (current == null) {
            DurableText.write(pointer, PREFIX + 0);
        }
        return new ReplicaStore(directory, replicaSetId, budget, onDamage, number);
    }

    /** Returns the directory of the current store, or null if there is none yet. */
    static @Nullable Path current(Path directory) {
        Path pointer = directory.resolve(POINTER);
        String current = DurableText.read(pointer);
        return current == null ? null : directory.resolve(PREFIX + number(pointer, current));
    }

    private static int number(Path pointer, String text) {
        if (!text.matches(PREFIX + "\\d{1,9}")) {
            throw GroupFailures.foreign(pointer, "does not name a store");
        }
        return Integer.parseInt(text.substring(PREFIX.length()));
    }

    private static void removeOthers(Path directory, String current) {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> others = files.filter(file -> {
                        String name = file.getFileName().toString();
                        return name.startsWith(PREFIX) && !name.equals(current);
                    })
                    .toList();
            others.forEach(DurableText::remove);
        } catch (IOException e) {
            throw DurableText.failure(directory, e);
        }
    }

    private Replica openReplica(WatchedStore unopened) {
        try {
            return Replica.open(unopened, replicaSetId);
        } catch (RuntimeException e) {
            unopened.close();
            StoreException damage = unopened.damage();
            throw damage == null ? e : damage;
        }
    }

    private Path path(int ofNumber) {
        return directory.resolve(PREFIX + ofNumber);
    }

    public Replica replica() {
        return replica;
    }

    /** Calls a listener with every replica that replaces another. */
    public void onReplica(Consumer<Replica> newListener) {
        listener = newListener;
    }

    /** About the size of a copy. A store that has failed has no use for one. */
    public long approximateBytes() {
        try {
            return store.approximateBytes(new byte[0], new byte[0]);
        } catch (StoreException failure) {
            return Long.MAX_VALUE;
        }
    }

    /** Copies the store as it is, or a little later. */
    void checkpoint(Path target) {
        store.checkpoint(target);
    }

    /**
     * Replaces this store by one made from a checkpoint. If that fails, this one stays. Reads of the old store that
     * are under way fail with UNAVAILABLE.
     *
     * @throws StoreException CORRUPTION if the checkpoint is damaged, STORAGE_FULL or UNAVAILABLE
     */
    void install(Path checkpoint) {
        int next = number + 1;
        DurableText.remove(path(next));
        @Nullable WatchedStore opened = null;
        try {
            OrderedStores.restore(checkpoint, path(next));
            opened = new WatchedStore(OrderedStores.unloggedAt(path(next), budget), onDamage);
            Replica restored = openReplica(opened);
            DurableText.write(directory.resolve(POINTER), PREFIX + next);
            UnloggedStore old = store;
            restored.vectors().derive(graphs, restored.catalog());
            store = opened;
            replica = restored;
            listener.accept(restored);
            old.close();
        } catch (RuntimeException e) {
            if (opened != null && opened != store) {
                opened.close();
            }
            throw e;
        }
        DurableText.remove(path(number));
        number = next;
    }

    @Override
    public void close() {
        graphs.close();
        store.close();
    }
}
