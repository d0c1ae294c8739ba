package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import java.util.List;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/**
 * A snapshot of RocksDB. It keeps the versions of rows that it shows from being compacted away. Safe for any number of threads.
 */
final class RocksState implements OrderedStore.State {

    private final RocksStore store;
    private final RocksDB database;
    private final Snapshot snapshot;
    private final ReadOptions options;
    private final RowCache rows;
    private final OpenWalks walks;

    /** The count of commits around the snapshot. While it stays, the row cache shows the same state. Odd if that is unknown. */
    private final long commits;

    /** {@link RangeCache#written} before the snapshot. */
    private final long written;

    /** Held shared during a read, because a read of a released snapshot would end the process. */
    private final StampedLock use = new StampedLock();

    private boolean isClosed;

    /** The caller keeps the database open during this call. */
    RocksState(RocksStore store, RocksDB database, RowCache rows, long written, OpenWalks walks) {
        this.written = written;
        long before = rows.commits();
        this.store = store;
        this.database = database;
        this.snapshot = database.getSnapshot();
        this.options = new ReadOptions().setSnapshot(snapshot);
        this.rows = rows;
        this.walks = walks;
        this.commits = rows.commits() == before ? before : 1;
    }

    private boolean isCurrent() {
        return (commits & 1) == 0 && rows.commits() == commits;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        if (isCurrent()) {
            byte[] value = store.get(key);
            if (isCurrent()) {
                return value;
            }
        }
        return read(open -> open.get(options, key));
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        if (keys.isEmpty() || isCurrent()) {
            List<byte @Nullable []> values = store.multiGet(keys);
            if (keys.isEmpty() || isCurrent()) {
                return values;
            }
        }
        return read(open -> open.multiGetAsList(options, keys));
    }

    @Override
    public OrderedStore.Entries range(byte[] from, byte[] to, boolean descending) {
        return read(open -> walks.begin(open, snapshot, from, to, descending));
    }

    @Override
    public OrderedStore.Entries cachedRange(byte[] from, byte[] to) {
        return store.cached(this, from, to, written);
    }

    @Override
    public OrderedStore.Entries lazyRange(byte[] from, byte[] to, boolean descending) {
        return new LazyEntries(store.ranges(), written, this, from, to, descending);
    }

    private <T extends @Nullable Object> T read(RocksStore.Read<T> read) {
        return store.read(open -> {
            long hold = use.readLock();
            try {
                if (isClosed) {
                    throw new StoreException(
                            ErrorCode.UNAVAILABLE,
                            "A state of the data in " + walks.directory() + " has been released");
                }
                return read.from(open);
            } finally {
                use.unlockRead(hold);
            }
        });
    }

    /** The database closes only after this has run for all of its states. */
    @Override
    public void close() {
        long hold = use.writeLock();
        try {
            if (!isClosed) {
                isClosed = true;
                database.releaseSnapshot(snapshot);
                options.close();
                walks.released(this);
            }
        } finally {
            use.unlockWrite(hold);
        }
    }
}
