package io.partita.engine.partitions;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store on the heap whose commits can be made to fail, before anything is written. */
public final class FaultyStore implements OrderedStore {
    private final OrderedStore store = OrderedStores.inMemory();
    private volatile @Nullable ErrorCode failure;
    private volatile int commitsBefore;
    private volatile Runnable afterFreeze = () -> {};
    private final Set<State> openStates = ConcurrentHashMap.newKeySet();

    private volatile Consumer<Boolean> afterCommit = isSynced -> {};

    /** Tells a listener of each commit whether it would survive a loss of power. */
    public void afterEachCommit(Consumer<Boolean> listener) {
        afterCommit = listener;
    }

    /** Returns a store with the same rows. */
    public FaultyStore copy() {
        WriteBatch batch = new WriteBatch();
        try (Entries rows = range(new byte[0], new byte[0], false)) {
            while (rows.next()) {
                batch.put(rows.key(), rows.value());
            }
        }
        FaultyStore copy = new FaultyStore();
        copy.commit(batch);
        return copy;
    }

    /** Runs an action once, when the store is next frozen. */
    public void afterNextFreeze(Runnable action) {
        afterFreeze = () -> {
            afterFreeze = () -> {};
            action.run();
        };
    }

    public int openStates() {
        return openStates.size();
    }

    /** Makes commits fail so from now on, or work again. */
    public void failWith(@Nullable ErrorCode newFailure) {
        failure = newFailure;
        commitsBefore = 0;
    }

    /** Makes commits fail so after some more have succeeded. */
    public void failAfter(int commits, ErrorCode newFailure) {
        commitsBefore = commits;
        failure = newFailure;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return store.get(key);
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        return store.multiGet(keys);
    }

    @Override
    public Entries range(byte[] from, byte[] to, boolean descending) {
        return store.range(from, to, descending);
    }

    @Override
    public State freeze() {
        State state = store.freeze();
        openStates.add(state);
        afterFreeze.run();
        return new State() {
            @Override
            public byte @Nullable [] get(byte[] key) {
                return state.get(key);
            }

            @Override
            public List<byte @Nullable []> multiGet(List<byte[]> keys) {
                return state.multiGet(keys);
            }

            @Override
            public Entries range(byte[] from, byte[] to, boolean descending) {
                return state.range(from, to, descending);
            }

            @Override
            public void close() {
                openStates.remove(state);
                state.close();
            }
        };
    }

    @Override
    public void commitLazily(WriteBatch batch) {
        commit(batch, false);
    }

    @Override
    public void commit(WriteBatch batch) {
        commit(batch, true);
    }

    private synchronized void commit(WriteBatch batch, boolean isSynced) {
        ErrorCode error = failure;
        if (error != null && commitsBefore-- <= 0) {
            throw new StoreException(error, "made to fail");
        }
        store.commit(batch);
        afterCommit.accept(isSynced);
    }

    @Override
    public long approximateBytes(byte[] from, byte[] to) {
        return store.approximateBytes(from, to);
    }

    /** Does nothing, so that what the store holds can be opened again. */
    @Override
    public void close() {}
}
