package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.ChunkCache;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.UnloggedStore;
import io.partita.engine.storage.WriteBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A store in a directory, over RocksDB, with caches on the heap in front of {@link #get} and {@link #cachedRange}. A commit is one
 * batch in RocksDB's log, synced before it returns unless it is a lazy one. Blocks are checked by checksum whenever they are read.
 *
 * <p>After a commit has failed, none is accepted until the store is known to be good again: the next commit first
 * closes the database and opens it anew, which reads the log from the disk, checks it, and writes what was in it to
 * new, synced files. On a full device it waits for as much room as that may take, and reads go on meanwhile. A walk
 * over a range that is open during the recovery is cut off with UNAVAILABLE. After CORRUPTION nothing is accepted at all.
 *
 * <p>Unlogged, it has no log of its own: see {@link UnloggedStore}. After a commit has failed none is accepted then until
 * the store is opened anew.
 *
 * <p>Safe for use by several threads at once.
 */
public final class RocksStore implements UnloggedStore {
    private static final byte[] BEHIND_MOST = new byte[64];

    static {
        Arrays.fill(BEHIND_MOST, (byte) 0xff);
    }

    private final DataDirectory directory;
    private final boolean logged;
    private final StoreCaches caches;
    private final RowCache rows;
    private final RangeCache ranges;
    /** Its cache gets every change before {@link #ranges} does, so the numbers of that one hold for both. */
    private final ShortRanges shortRanges;

    private final OpenWalks walks;
    private final DiskReserve reserve;

    /** The snapshot that states share until the next commit, or null. The store counts as one of its users. */
    private final AtomicReference<@Nullable RocksSnapshot> latest = new AtomicReference<>();

    /** Held shared by whoever uses the database, alone by whoever opens or closes it. */
    private final StampedLock lifecycle = new StampedLock();

    /** Null when the store is closed, or could not be opened anew. */
    private @Nullable RocksDatabase database;

    /** Why a commit failed, until the store is good again. */
    private volatile @Nullable StoreException failure;

    private boolean closed;

    private RocksStore(DataDirectory directory, StoreCaches caches) {
        this.directory = directory;
        this.logged = directory.kind() == StoreKind.LOGGED;
        this.caches = caches;
        this.reserve = new DiskReserve(directory);
        this.rows = caches.rows;
        this.ranges = caches.ranges;
        this.shortRanges = new ShortRanges(caches.shortRanges, ranges);
        this.walks = new OpenWalks(directory.path());
    }

    /**
     * Opens the store in a directory, which is made if there is none, and which is this process' alone until it is closed.
     *
     * @throws StoreException LOCKED if another has it open, FOREIGN_DATA if the directory is not one of ours,
     *     CORRUPTION if it is damaged, STORAGE_FULL if there is no room to open it
     */
    public static RocksStore open(Path path, StoreBudget budget) {
        return open(DataDirectory.open(path, StoreKind.LOGGED), budget);
    }

    /** As {@link #open}, for a store without a log of its own. */
    public static RocksStore openUnlogged(Path path, StoreBudget budget) {
        return open(DataDirectory.open(path, StoreKind.UNLOGGED), budget);
    }

    /** See {@link io.partita.engine.storage.open.OrderedStores#workingCopyOf}. */
    public static RocksStore openWorkingCopy(Path path, StoreBudget budget) {
        return open(DataDirectory.openReadOnly(path), budget);
    }

    private static RocksStore open(DataDirectory directory, StoreBudget budget) {
        StoreCaches caches = new StoreCaches(budget);
        try {
            RocksStore store = new RocksStore(directory, caches);
            store.openDatabase();
            directory.closeFiles();
            return store;
        } catch (RuntimeException e) {
            caches.close();
            directory.close();
            throw e;
        }
    }

    /** See {@link io.partita.engine.storage.open.OrderedStores#restore}. */
    public static void restore(Path checkpoint, Path path) {
        DataDirectory.restore(checkpoint, path);
    }

    private void openDatabase() {
        if (!directory.hasRoomToRecover(0)) {
            reserve.spend();
        }
        try {
            database = RocksDatabase.open(directory, reserve, caches);
        } catch (RocksDBException e) {
            throw RocksFailure.ofRead(directory.path(), e);
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return get(rows.key(key));
    }

    byte @Nullable [] get(RowKey row) {
        byte @Nullable [] cached = rows.get(row);
        if (cached != null) {
            return cached;
        }
        long stamp = rows.stamp(row);
        if (rows.isAbsent(row, stamp)) {
            return null;
        }
        CachedRun run = ranges.find(row.bytes(), ranges.written());
        byte @Nullable [] value = run == null ? read(database -> database.get(row.bytes())) : run.get(row.bytes());
        rows.offer(row, value, stamp);
        return value;
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        if (RunLookup.suits(keys)) {
            try (State state = freeze()) {
                return state.multiGet(keys);
            }
        }
        List<byte @Nullable []> values = unchangedValues(keys, rows.commits());
        // Cached rows and read ones may be of two states; the database alone answers from one.
        return values == null ? read(database -> database.multiGetAsList(keys)) : values;
    }

    /** The current values of some keys, or null if one may have changed since the caller noted {@link RowCache#commits}. */
    @Nullable
    List<byte @Nullable []> unchangedValues(List<byte[]> keys, long noted) {
        RowKey[] asked = new RowKey[keys.size()];
        List<byte @Nullable []> values = new ArrayList<>(asked.length);
        List<byte[]> missing = new ArrayList<>();
        int[] places = new int[asked.length];
        for (int i = 0; i < asked.length; i++) {
            asked[i] = rows.key(keys.get(i));
            values.add(rows.get(asked[i]));
            long stamp = rows.stamp(asked[i]);
            if (!RowCache.isUnchanged(stamp, noted)) {
                return null;
            } else if (values.get(i) == null && !rows.isAbsent(asked[i], stamp)) {
                places[missing.size()] = i;
                missing.add(keys.get(i));
            }
        }
        List<byte @Nullable []> read =
                missing.isEmpty() ? List.of() : read(database -> database.multiGetAsList(missing));
        for (int i = 0; i < read.size(); i++) {
            RowKey row = asked[places[i]];
            long stamp = rows.stamp(row);
            if (!RowCache.isUnchanged(stamp, noted)) {
                return null;
            }
            rows.offer(row, read.get(i), stamp);
            values.set(places[i], read.get(i));
        }
        return values;
    }

    @Override
    public Entries range(byte[] from, byte[] to, boolean descending) {
        return read(database -> walks.begin(database, null, from, to, descending));
    }

    @Override
    public Entries cachedRange(byte[] from, byte[] to) {
        return cached(this, from, to, ranges.written());
    }

    /** @param written by the range cache, before the state was fixed */
    Entries cached(OrderedReads state, byte[] from, byte[] to, long written) {
        Entries known = shortRanges.find(from, to, written);
        Entries entries = known == null ? state.range(from, to, false) : known;
        return entries instanceof RocksEntries stored
                ? shortRanges.recording(new CachedEntries(ranges, stored, from, to, written), from, to, written)
                : entries;
    }

    ChunkCache chunks() {
        return caches.chunks;
    }

    RangeCache ranges() {
        return ranges;
    }

    @Override
    public State freeze() {
        RocksSnapshot snapshot = latest.get();
        if (snapshot == null || snapshot.commits != rows.commits() || !snapshot.retain()) {
            snapshot = read(database -> walks.frozen(new RocksSnapshot(database, rows, ranges, walks)));
            // A snapshot that was taken during a commit may lack a batch that other readers have seen since.
            if (snapshot.commits % 2 == 0 && snapshot.retain()) {
                share(snapshot);
            }
        }
        return new RocksState(this, rows, snapshot);
    }

    private void share(@Nullable RocksSnapshot snapshot) {
        RocksSnapshot before = latest.getAndSet(snapshot);
        if (before != null) {
            before.release();
        }
    }

    /** By the sizes of files, in which data is compressed, and of the write buffers. */
    @Override
    public long approximateBytes(byte[] from, byte[] to) {
        byte[] end = to.length == 0 ? BEHIND_MOST : to;
        if (Arrays.compareUnsigned(from, end) >= 0) {
            return 0;
        }
        return read(database -> RocksDatabase.approximateBytes(database, from, end));
    }

    @Override
    public void keepReserve() {
        reserve.keep();
    }

    @Override
    public boolean isFull() {
        StoreException cause = failure;
        return reserve.isSpent()
                || (cause != null && cause.code() == ErrorCode.STORAGE_FULL && !directory.hasRoomToRecover(0));
    }

    @Override
    public synchronized void commit(WriteBatch batch) {
        commit(batch, true);
    }

    /**
     * Written to the log, and synced with the next batch that is: the log is synced from its front to its end. Until
     * then a loss of power may take it, or parts of it, which {@link LogRepair} then takes away as a whole.
     */
    @Override
    public synchronized void commitLazily(WriteBatch batch) {
        commit(batch, false);
    }

    private void commit(WriteBatch batch, boolean sync) {
        if (batch.isEmpty()) {
            return;
        }
        StoreException cause = failure;
        if (cause != null && !closed) {
            if (!logged) {
                throw repeated(cause);
            }
            recover(cause);
        }
        share(null);
        long sequence = read(RocksDB::getLatestSequenceNumber);
        Set<RowKey> cached = rows.begin(batch);
        shortRanges.cache().begin(batch, sequence);
        ranges.begin(batch, sequence);
        caches.chunks.note(batch, sequence + 1);
        boolean written = false;
        try {
            write(batch, sync);
            written = true;
        } finally {
            if (!written) {
                forgetRanges();
            }
            ranges.end();
            rows.end(batch, written ? cached : Set.of());
        }
    }

    private void forgetRanges() {
        shortRanges.cache().clear();
        ranges.clear();
        caches.chunks.clear();
    }

    private void write(WriteBatch batch, boolean sync) {
        long hold = lifecycle.readLock();
        try {
            if (logged) {
                openDatabaseOrThrow().write(batch, sync);
            } else {
                openDatabaseOrThrow().writeUnlogged(batch);
            }
        } catch (RocksDBException e) {
            failure = RocksFailure.ofCommit(directory.path(), e);
            if (failure.code() == ErrorCode.STORAGE_FULL) {
                reserve.spend();
            }
            throw failure;
        } finally {
            lifecycle.unlockRead(hold);
        }
    }

    private void recover(StoreException cause) {
        boolean hopeless = cause.code() == ErrorCode.CORRUPTION
                || (cause.code() == ErrorCode.STORAGE_FULL && !directory.hasRoomToRecover(0));
        if (hopeless) {
            throw repeated(cause);
        }
        long hold = lifecycle.writeLock();
        try {
            closeDatabase();
            openDatabase();
            failure = null;
            rows.resume();
        } finally {
            lifecycle.unlockWrite(hold);
        }
    }

    private static StoreException repeated(StoreException cause) {
        return new StoreException(cause.code(), String.valueOf(cause.getMessage()), cause);
    }

    @Override
    public void checkpoint(Path target) {
        long hold = lifecycle.readLock();
        try {
            openDatabaseOrThrow().checkpoint(target);
        } catch (RocksDBException e) {
            throw RocksFailure.ofRead(directory.path(), e);
        } finally {
            lifecycle.unlockRead(hold);
        }
    }

    /** Ends all that use the database, and the database; forgets what was cached. */
    private void closeDatabase() {
        rows.suspend();
        forgetRanges();
        walks.endAll();
        RocksDatabase open = database;
        database = null;
        if (open != null) {
            open.close();
        }
    }

    <T extends @Nullable Object> T read(Read<T> read) {
        long hold = lifecycle.readLock();
        try {
            return read.from(openDatabaseOrThrow().raw());
        } catch (RocksDBException e) {
            throw RocksFailure.ofRead(directory.path(), e);
        } finally {
            lifecycle.unlockRead(hold);
        }
    }

    private RocksDatabase openDatabaseOrThrow() {
        RocksDatabase open = database;
        if (open == null) {
            throw unavailable();
        }
        return open;
    }

    private StoreException unavailable() {
        String why = closed ? "is closed" : "has failed, and could not be recovered yet; the next commit tries again";
        return new StoreException(ErrorCode.UNAVAILABLE, "The store in " + directory.path() + " " + why);
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        long hold = lifecycle.writeLock();
        try {
            closed = true;
            closeDatabase();
            caches.close();
        } finally {
            lifecycle.unlockWrite(hold);
        }
        directory.close();
    }

    /** Something that is read while nobody can close the database. */
    interface Read<T extends @Nullable Object> {
        T from(RocksDB database) throws RocksDBException;
    }
}
