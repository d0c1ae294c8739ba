package io.partita.engine.storage.rocks;

import io.partita.engine.storage.ChunkRows;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.OrderedStore;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** One use of a snapshot. The caches of the store answer for all keys that have not changed since. Safe for any number of threads. */
final class RocksState implements OrderedStore.State {
    private final RocksStore store;
    private final RowCache rows;
    private final RocksSnapshot snapshot;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** @param snapshot already counts this state as a user */
    RocksState(RocksStore store, RowCache rows, RocksSnapshot snapshot) {
        this.store = store;
        this.rows = rows;
        this.snapshot = snapshot;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        checkOpen();
        RowKey row = rows.key(key);
        if (isUnchanged(row)) {
            byte[] value = store.get(row);
            if (isUnchanged(row)) {
                return value;
            }
        }
        return read(open -> open.get(snapshot.options, key));
    }

    private boolean isUnchanged(RowKey row) {
        return RowCache.isUnchanged(rows.stamp(row), snapshot.commits);
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        checkOpen();
        if (RunLookup.suits(keys)) {
            return read(open -> RunLookup.values(open, snapshot.options, keys));
        }
        List<byte @Nullable []> values = store.unchangedValues(keys, snapshot.commits);
        return values == null ? read(open -> open.multiGetAsList(snapshot.options, keys)) : values;
    }

    @Override
    public OrderedStore.Entries range(byte[] from, byte[] to, boolean descending) {
        checkOpen();
        return read(open -> snapshot.walk(from, to, descending));
    }

    @Override
    public OrderedStore.Entries cachedRange(byte[] from, byte[] to) {
        checkOpen();
        return store.cached(this, from, to, snapshot.written);
    }

    @Override
    public OrderedStore.Entries lazyRange(byte[] from, byte[] to, boolean descending) {
        checkOpen();
        return new LazyEntries(store.ranges(), snapshot, this, from, to, descending);
    }

    @Override
    public ChunkRows chunk(byte[] from, byte[] to, ChunkShape shape) {
        ChunkRows found = store.chunks().rows(this, snapshot.sequence, from, to, shape);
        // The version of a snapshot that has ended means nothing to the cache.
        checkOpen();
        return read(open -> found);
    }

    private void checkOpen() {
        if (isClosed.get()) {
            throw snapshot.released();
        }
    }

    private <T extends @Nullable Object> T read(RocksStore.Read<T> read) {
        return store.read(open -> snapshot.read(read));
    }

    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            snapshot.release();
        }
    }
}
