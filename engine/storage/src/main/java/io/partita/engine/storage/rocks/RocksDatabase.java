package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.file.NewFileWatch;
import io.partita.engine.storage.WriteBatch;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Checkpoint;
import org.rocksdb.ChecksumType;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.RocksObject;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/**
 * An open RocksDB with everything outside of the heap that belongs to it. Nothing here guards against use after
 * {@link #close}, which would end the process: {@link RocksStore} does.
 *
 * <p>All levels have LZ4, because ZSTD slows loads and every read that misses the cache. Files of releases up to 0.4.0 may have ZSTD, which the
 * natives of all platforms read.
 */
final class RocksDatabase implements AutoCloseable {
    private static final int BLOOM_BITS = 10;
    private static final long BLOCK_BYTES = 8 << 10;

    private static final int TABLE_FORMAT = 6;
    /** After each further one, the next read sorts all range deletions of the write buffer again. A dropped table leaves about twenty. */
    private static final int MOST_RANGE_DELETIONS = 500;

    private static final int MAX_OPEN_FILES = 1000;
    private static final long LOG_FILE_BYTES = 1 << 20;
    private static final long STALL_PAUSE_NANOS = 100_000;

    /** A space and the id of a keyspace. */
    static final int KEYSPACE_BYTES = 5;

    /** A keyspace and the first byte of a hash. */
    static final int HINT_PREFIX_BYTES = KEYSPACE_BYTES + 1;

    /** The blob at the beginning of a batch that was written when all before it was synced; see {@link LogRepair}. */
    static final byte ALL_BEFORE_IS_DURABLE = 'D';

    private static final byte[] MARK = {ALL_BEFORE_IS_DURABLE};
    private static final byte[] NO_MARK = {};

    private final RocksDB database;
    private final WriteOptions synced;
    private final WriteOptions unsynced;
    private final WriteOptions unlogged;
    private final Deque<RocksObject> owned;
    private final LogPadding padding;
    private final NewFileWatch files;
    private final DiskReserve reserve;
    private final SpaceReclaimer reclaimer;

    /** Opening has put all that was there into synced files. */
    private boolean isAllDurable = true;

    private RocksDatabase(RocksDB database, Path data, DiskReserve reserve, Deque<RocksObject> owned) {
        this.reserve = reserve;
        this.reclaimer = new SpaceReclaimer(database, () -> reserve.fit(0));
        this.padding = new LogPadding(data);
        this.files = NewFileWatch.start(data);
        this.database = database;
        this.owned = owned;
        // A write that waits inside RocksDB for files to be written holds up the recovery that would write them.
        synced = own(new WriteOptions().setSync(true).setNoSlowdown(true));
        unsynced = own(new WriteOptions().setSync(false).setNoSlowdown(true));
        unlogged = own(new WriteOptions().setDisableWAL(true).setNoSlowdown(true));
    }

    /**
     * Opens the database, after repairing its log, replaying it, and putting what was in it into synced files.
     *
     * @throws StoreException CORRUPTION if something that was acknowledged is missing in the log
     */
    static RocksDatabase open(DataDirectory directory, DiskReserve reserve, StoreCaches caches)
            throws RocksDBException {

        LogRepair.run(directory);
        Deque<RocksObject> owned = new ArrayDeque<>();
        try {
            // Compactions would rewrite the linked files of a working copy into the temporary directory.
            Options options = options(caches, owned).setDisableAutoCompactions(directory.isReadOnly());
            return new RocksDatabase(
                    RocksDB.open(options, directory.data().toString()), directory.data(), reserve, owned);
        } catch (RocksDBException | RuntimeException e) {
            owned.forEach(RocksObject::close);
            throw e;
        }
    }

    private static Options options(StoreCaches caches, Deque<RocksObject> owned) {
        Options options = withInsertionHints();
        owned.push(options);
        return options.setCreateIfMissing(true)
                .setTableFormatConfig(tables(caches, owned))
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setWriteBufferSize(caches.budget.writeBufferBytes())
                .setMaxWriteBufferNumber(2)
                .setMemtableMaxRangeDeletions(MOST_RANGE_DELETIONS)
                .setLevel0SlowdownWritesTrigger(BulkPeriods.SLOWING_FILES)
                .setLevel0StopWritesTrigger(BulkPeriods.STOPPING_FILES)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(0.02)
                .setParanoidChecks(true)
                // What a loss of power leaves at the end of the log is gone already: see LogRepair. Damage is an error,
                // where the default would silently forget everything that was acknowledged after it.
                .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                // Recovery from errors is ours: see RocksStore.
                .setMaxBgErrorResumeCount(0)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setBytesPerSync(1 << 20)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(LOG_FILE_BYTES)
                .setKeepLogFileNum(4);
    }

    /**
     * The write buffer remembers its last insertion for each prefix, which is a bucket of a table or index. A rising key then needs no search
     * from the top of the skip list. The Java API has no setter for this.
     */
    private static Options withInsertionHints() {
        Properties hints = new Properties();
        hints.setProperty("memtable_insert_with_hint_prefix_extractor", "capped:" + HINT_PREFIX_BYTES);
        try (DBOptions ofDatabase = new DBOptions();
                ColumnFamilyOptions ofKeys =
                        Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(hints))) {
            return new Options(ofDatabase, ofKeys);
        }
    }

    /**
     * Filters and indexes are cut into blocks of 4 KB, so a miss of the cache costs the same in a file of any size. A
     * whole filter has megabytes, and every lookup reads it again if it does not fit a shard of the cache. Files of
     * release 0.1.0 have such filters until they are compacted. They fit this cache, which needs no locks and so has
     * shards of 32 MB or more.
     */
    private static BlockBasedTableConfig tables(StoreCaches caches, Deque<RocksObject> owned) {

        BloomFilter filter = new BloomFilter(BLOOM_BITS);
        owned.push(filter);
        return new BlockBasedTableConfig()
                .setBlockCache(caches.blocks())
                .setBlockSize(BLOCK_BYTES)
                .setFilterPolicy(filter)
                .setPartitionFilters(true)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPinTopLevelIndexAndFilter(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
                .setChecksumType(ChecksumType.kXXH3)
                .setFormatVersion(TABLE_FORMAT);
    }

    private <T extends RocksObject> T own(T object) {
        owned.push(object);
        return object;
    }

    RocksDB raw() {
        return database;
    }

    /** Writes all changes or none, and syncs the log if asked. For one thread at a time. */
    void write(WriteBatch batch, boolean sync) throws RocksDBException {
        long bytes = write(sync ? synced : unsynced, isAllDurable ? MARK : NO_MARK, batch);
        isAllDurable = sync;
        padding.written(bytes, sync);
        reserve.written(bytes);
    }

    /** Writes all changes or none, past the log: durable with the next flush. For one thread at a time. */
    void writeUnlogged(WriteBatch batch) throws RocksDBException {
        long unused = write(unlogged, NO_MARK, batch);
    }

    /** Reports the deletes of a batch, and returns its changes with an end for each range. */
    private List<WriteBatch.Change> stage(WriteBatch batch) throws RocksDBException {
        List<WriteBatch.Change> staged = new ArrayList<>(batch.changes().size());
        for (WriteBatch.Change change : batch.changes()) {
            byte @Nullable [] operand = change.operand();
            if (operand == null) {
                staged.add(change);
                reclaimer.deleted(change.key());
            } else if (change.kind() == WriteBatch.Kind.PUT) {
                staged.add(change);
            } else {
                byte[] end = operand.length == 0 ? behindAll(staged) : operand;
                if (Arrays.compareUnsigned(change.key(), end) < 0) {
                    staged.add(new WriteBatch.Change(change.kind(), change.key(), end));
                    reclaimer.deleted(change.key(), end);
                }
            }
        }
        return staged;
    }

    /** Puts everything that was written into synced files, and links them into a directory that must not exist yet. */
    void checkpoint(Path directory) throws RocksDBException {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true);
                Checkpoint checkpoint = Checkpoint.create(database)) {
            database.flush(flush);
            checkpoint.createCheckpoint(directory.toString());
        }
    }

    /** Returns the size of the batch in the log. */
    private long write(WriteOptions options, byte[] mark, WriteBatch batch) throws RocksDBException {
        try (org.rocksdb.WriteBatch changes = BatchRecord.of(mark, stage(batch))) {
            writeWhenFilesKeepUp(options, changes);
            reclaimer.written(changes.getDataSize());
            return changes.getDataSize();
        }
    }

    /** Waits out here while files are written more slowly than changes come, unless they cannot be written at all. */
    private void writeWhenFilesKeepUp(WriteOptions options, org.rocksdb.WriteBatch changes) throws RocksDBException {
        while (true) {
            try {
                database.write(options, changes);
                return;
            } catch (RocksDBException e) {
                if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                    throw e;
                } else if (database.getLongProperty("rocksdb.background-errors") > 0) {
                    throw new RocksDBException(
                            "data files cannot be written",
                            new Status(Status.Code.IOError, Status.SubCode.NoSpace, "data files cannot be written"));
                }
                LockSupport.parkNanos(STALL_PAUSE_NANOS);
            }
        }
    }

    static long approximateBytes(RocksDB database, byte[] from, byte[] to) {
        try (Slice start = new Slice(from);
                Slice limit = new Slice(to)) {
            return database.getApproximateSizes(
                            List.of(new Range(start, limit)),
                            SizeApproximationFlag.INCLUDE_FILES,
                            SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        }
    }

    /** A key behind all that are in the database, and behind those that are about to be. */
    private byte[] behindAll(List<WriteBatch.Change> staged) throws RocksDBException {
        byte[] last = staged.stream()
                .map(WriteBatch.Change::key)
                .max(Arrays::compareUnsigned)
                .orElse(new byte[0]);
        try (RocksIterator iterator = database.newIterator()) {
            iterator.seekToLast();
            iterator.status();
            if (iterator.isValid() && Arrays.compareUnsigned(iterator.key(), last) > 0) {
                last = iterator.key();
            }
        }
        return Arrays.copyOf(last, last.length + 1);
    }

    @Override
    public void close() {
        reclaimer.close();
        database.close();
        files.close();
        owned.forEach(RocksObject::close);
    }
}
