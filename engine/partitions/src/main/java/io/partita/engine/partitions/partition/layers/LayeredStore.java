package io.partita.engine.partitions.partition.layers;

import io.partita.engine.partitions.catalog.Forks;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The store of a replica as its tables see it. A fork stores only what differs from its source, and a published table reads the layers of
 * its forks until they are folded into it. No class above this one needs to know that.
 *
 * <p>The committed catalog says which layers there are, so a change of it shares its commit with no other command. A read that such a change
 * overtakes is repeated.
 *
 * @param stored has each layer as a keyspace of its own
 * @param isOfCommands whether it also gets the rows of a closed table, in which prepared transactions still finish
 */
public record LayeredStore(OrderedStore stored, StagedCatalog catalog, boolean isOfCommands) implements OrderedStore {

    private Forks forks() {
        return catalog.committed().forks();
    }

    /** An entry leaves a layer only when a lower one has it, so the layers may be read one after the other. */
    @Override
    public byte @Nullable [] get(byte[] key) {
        while (true) {
            Forks forks = forks();
            byte[] value = isOfCommands && forks.isClosed(key) ? stored.get(key) : LayeredState.get(stored, forks, key);
            if (forks.equals(forks())) {
                return value;
            }
        }
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        Forks forks = forks();
        if (!forks.hasStacks() || keys.stream().allMatch(key -> forks.stackOf(key) == null)) {
            List<byte @Nullable []> values = stored.multiGet(keys);
            if (forks.equals(forks())) {
                return values;
            }
        }
        try (State state = freeze()) {
            return state.multiGet(keys);
        }
    }

    @Override
    public Entries range(byte[] from, byte[] to, boolean descending) {
        return walk(from, to, descending, () -> stored.range(from, to, descending));
    }

    @Override
    public Entries cachedRange(byte[] from, byte[] to) {
        return walk(from, to, false, () -> stored.cachedRange(from, to));
    }

    private Entries walk(byte[] from, byte[] to, boolean descending, Supplier<Entries> plain) {
        while (true) {
            Forks forks = forks();
            List<Integer> layers = LayeredState.layersOf(forks, from);
            Entries walk = layers == null ? plain.get() : merge(layers, new KeyRange(from, to), descending);
            if (forks.equals(forks())) {
                return walk;
            }
            walk.close();
        }
    }

    private Entries merge(List<Integer> layers, KeyRange range, boolean descending) {
        State state = stored.freeze();
        try {
            return new LayerMerge(state, layers, range, descending, false).closing(state);
        } catch (RuntimeException failure) {
            state.close();
            throw failure;
        }
    }

    @Override
    public State freeze() {
        while (true) {
            Forks forks = forks();
            State state = stored.freeze();
            if (forks.equals(forks())) {
                return forks.hasStacks() ? new LayeredState(state, forks) : state;
            }
            state.close();
        }
    }

    @Override
    public void commit(WriteBatch batch) {
        stored.commit(layered(batch));
    }

    @Override
    public void commitLazily(WriteBatch batch) {
        stored.commitLazily(layered(batch));
    }

    /** A write goes into its own keyspace, and removes its key from the layers that would hide it. */
    private WriteBatch layered(WriteBatch batch) {
        Forks forks = forks();
        if (!forks.hasStacks()) {
            return batch;
        }
        WriteBatch layered = new WriteBatch();
        for (WriteBatch.Change change : batch.changes()) {
            Forks.Stack stack = change.kind() == WriteBatch.Kind.DELETE_RANGE ? null : forks.stackOf(change.key());
            if (stack != null && stack.hasBelow() && change.kind() == WriteBatch.Kind.DELETE) {
                layered.put(change.key(), LayerMerge.TOMBSTONE);
            } else {
                layered.changes().add(change);
            }
            for (int i = 0; stack != null && i < stack.own(); i++) {
                layered.delete(Keyspace.withId(change.key(), stack.layers().get(i)));
            }
        }
        return layered;
    }

    @Override
    public void keepReserve() {
        stored.keepReserve();
    }

    @Override
    public boolean isFull() {
        return stored.isFull();
    }

    @Override
    public long approximateBytes(byte[] from, byte[] to) {
        return stored.approximateBytes(from, to);
    }

    @Override
    public void close() {
        stored.close();
    }
}
