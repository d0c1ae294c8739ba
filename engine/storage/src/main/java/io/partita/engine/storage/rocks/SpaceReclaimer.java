package io.partita.engine.storage.rocks;

import io.partita.engine.storage.key.KeyOrder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * Compacts what was deleted. RocksDB alone does that only when further writes fill its levels, so deleted rows would keep their space, and
 * every walk would step over them. The committing thread reports deletes, and a thread of this class does the work.
 */
final class SpaceReclaimer implements AutoCloseable {
    /** The deletes of one statement come in several batches, and should share a compaction. */
    private static final Duration DELAY = Duration.ofSeconds(2);

    private static final long LEAST_BYTES = 4 << 20;
    private static final long LEAST_DELETES = 50_000;

    /** A keyspace is compacted when one in so many of its entries is a tombstone. */
    private static final int TOMBSTONE_SHARE = 4;

    /** A compaction for single deletes is followed by so many times as long a rest. */
    private static final int REST = 20;

    private final RocksDB database;
    private final Runnable afterCompaction;
    private final BulkPeriods bulk;
    private final ScheduledThreadPoolExecutor thread;

    /** What a snapshot has kept lies in the last level, which a compaction would otherwise leave alone. */
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);

    private final Map<RowKey, Long> deletes = new ConcurrentHashMap<>();
    private final Queue<byte[][]> ranges = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private long restsUntil = System.nanoTime();

    /** The compactions beside an older snapshot, in their order. Only the thread of this class uses it. */
    private final Queue<Hindered> hindered = new ArrayDeque<>();

    /** A compaction that has to be considered again when no snapshot is older than a sequence number of RocksDB. */
    private record Hindered(long sequence, RowKey from, RowKey to, boolean isWholeRange) {}

    SpaceReclaimer(RocksDB database, Runnable afterCompaction) {
        this.database = database;
        this.bulk = new BulkPeriods(database);
        this.afterCompaction = afterCompaction;
        this.thread = new ScheduledThreadPoolExecutor(
                1,
                task -> {
                    Thread own = new Thread(task, "partita-reclaimer");
                    own.setDaemon(true);
                    return own;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        thread.setKeepAliveTime(1, TimeUnit.MINUTES);
        thread.allowCoreThreadTimeOut(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    void written(long batchBytes) {
        if (bulk.written(batchBytes)) {
            if (bulk.isOverdue()) {
                thread.execute(bulk::begin);
            }
            wake();
        }
    }

    void deleted(byte[] key) {
        deletes.merge(new RowKey(Arrays.copyOf(key, RocksDatabase.KEYSPACE_BYTES)), 1L, Long::sum);
        wake();
    }

    void deleted(byte[] from, byte[] to) {
        ranges.add(new byte[][] {from, to});
        wake();
    }

    private void wake() {
        if (!isScheduled.get() && isScheduled.compareAndSet(false, true)) {
            Future<?> unused = thread.schedule(this::reclaim, DELAY.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void reclaim() {
        isScheduled.set(false);
        if (bulk.look()) {
            wake();
        }
        if (bulk.delaysReclaiming()) {
            return;
        }
        try {
            while (!hindered.isEmpty() && !hasSnapshotBefore(hindered.element().sequence())) {
                repeat(hindered.remove());
            }
            while (!ranges.isEmpty()) {
                byte[][] range = ranges.remove();
                if (isLarge(range[0], range[1])) {
                    noteSnapshots(range[0], range[1], true);
                    compact(range[0], range[1]);
                }
            }
            for (RowKey prefix : deletes.keySet()) {
                compactIfSparse(prefix);
            }
            if (!hindered.isEmpty()) {
                wake();
            }
        } catch (RocksDBException stopped) {
            // The store is closing, or its next commit reports the failure of the device.
        }
    }

    private boolean isLarge(byte[] from, byte[] to) {
        return RocksDatabase.approximateBytes(database, from, to) >= LEAST_BYTES;
    }

    /** A compaction keeps what a snapshot sees, even one that was taken for another table. */
    private void noteSnapshots(byte[] from, byte[] to, boolean isWholeRange) throws RocksDBException {
        long sequence = database.getLatestSequenceNumber();
        if (hasSnapshotBefore(sequence)) {
            hindered.add(new Hindered(sequence, new RowKey(from), new RowKey(to), isWholeRange));
        }
    }

    private boolean hasSnapshotBefore(long sequence) throws RocksDBException {
        return database.getLongProperty("rocksdb.num-snapshots") > 0
                && database.getLongProperty("rocksdb.oldest-snapshot-sequence") < sequence;
    }

    /** Most snapshots keep little, so what is left has to be worth a second compaction. */
    private void repeat(Hindered earlier) throws RocksDBException {
        byte[] from = earlier.from().bytes();
        byte[] to = earlier.to().bytes();
        if (!earlier.isWholeRange()) {
            deletes.merge(
                    earlier.from(),
                    files(from, to).stream()
                            .mapToLong(LiveFileMetaData::numDeletions)
                            .sum(),
                    Math::max);
        } else if (isLarge(from, to)) {
            compact(from, to);
        }
    }

    private List<LiveFileMetaData> files(byte[] from, byte[] to) {
        return database.getLiveFilesMetaData().stream()
                .filter(file ->
                        KeyOrder.compare(file.smallestKey(), to) < 0 && KeyOrder.compare(file.largestKey(), from) >= 0)
                .toList();
    }

    private void compactIfSparse(RowKey prefix) throws RocksDBException {
        byte[] from = prefix.bytes();
        byte[] to = Arrays.copyOf(from, RocksDatabase.KEYSPACE_BYTES + 2 * Long.BYTES);
        Arrays.fill(to, RocksDatabase.KEYSPACE_BYTES, to.length, (byte) 0xff);
        long tombstones = deletes.get(prefix);
        long began = System.nanoTime();
        if (began - restsUntil < 0) {
            wake();
        } else if ((tombstones >= LEAST_DELETES || isLarge(from, to))
                && TOMBSTONE_SHARE * tombstones >= entries(from, to)) {
            deletes.remove(prefix);
            noteSnapshots(from, to, false);
            compact(from, to);
            restsUntil = began + (1 + REST) * (System.nanoTime() - began);
        }
    }

    /** Estimates the versions and tombstones in a range, by the average entry of the files that overlap it. */
    private double entries(byte[] from, byte[] to) {
        try (Slice start = new Slice(from);
                Slice limit = new Slice(to)) {
            Range range = new Range(start, limit);
            double entries = 0;
            long bytes = 1;
            for (LiveFileMetaData file : files(from, to)) {
                entries += (double) file.numEntries();
                bytes += file.size();
            }
            return database.getApproximateMemTableStats(range).count
                    + entries
                            / bytes
                            * database.getApproximateSizes(List.of(range), SizeApproximationFlag.INCLUDE_FILES)[0];
        }
    }

    private void compact(byte[] from, byte[] to) throws RocksDBException {
        database.compactRange(database.getDefaultColumnFamily(), from, to, options);
        afterCompaction.run();
    }

    /** Cancels a running compaction, and returns when the database is no longer used. */
    @Override
    public void close() {
        options.setCanceled(true);
        thread.shutdown();
        boolean isInterrupted = false;
        while (!thread.isTerminated()) {
            try {
                boolean unused = thread.awaitTermination(1, TimeUnit.MINUTES);
            } catch (InterruptedException interruption) {
                isInterrupted = true;
            }
        }
        options.close();
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
