package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * A snapshot of RocksDB, which ends with its last user. It keeps the versions of rows that it shows from being compacted away.
 * Safe for any number of threads.
 */
final class RocksSnapshot {
    /** {@link RowCache#commits} before the snapshot. */
    final long commits;

    /** {@link RangeCache#written} before the snapshot. */
    final long written;

    /** RocksDB's number of the last change that the snapshot shows. */
    final long sequence;

    /** Valid only within {@link #read}. */
    final ReadOptions options;

    private final RocksDB database;
    private final Snapshot snapshot;
    private final OpenWalks walks;
    private final AtomicInteger users = new AtomicInteger(1);

    /** Held shared during a read, because a read of a released snapshot would end the process. */
    private final StampedLock use = new StampedLock();

    private boolean isClosed;

    /** The caller is its first user, and keeps the database open during this call. */
    RocksSnapshot(RocksDB database, RowCache rows, RangeCache ranges, OpenWalks walks) {
        this.commits = rows.commits();
        this.written = ranges.written();
        this.database = database;
        this.snapshot = database.getSnapshot();
        this.sequence = snapshot.getSequenceNumber();
        this.options = new ReadOptions().setSnapshot(snapshot);
        this.walks = walks;
    }

    /** Adds a user, unless the last one has left. */
    boolean retain() {
        return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Called once by each user. */
    void release() {
        if (users.decrementAndGet() == 0) {
            close();
        }
    }

    /** Valid only within {@link #read}. */
    OrderedStore.Entries walk(byte[] from, byte[] to, boolean descending) {
        return walks.begin(database, snapshot, from, to, descending);
    }

    <T extends @Nullable Object> T read(RocksStore.Read<T> read) throws RocksDBException {
        long hold = use.readLock();
        try {
            if (isClosed) {
                throw released();
            }
            return read.from(database);
        } finally {
            use.unlockRead(hold);
        }
    }

    StoreException released() {
        return new StoreException(
                ErrorCode.UNAVAILABLE, "A state of the data in " + walks.directory() + " has been released");
    }

    /** Ends it for all users. The database closes only after this has run for all of its snapshots. */
    void close() {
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
