package io.partita.engine.storage.rocks;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Puts compactions off while a load or a migration writes. Each new file spans most keyspaces, so a compaction of every four files would
 * rewrite the whole store again and again, with layers that are about to be deleted. One thread reports writes, and another one looks.
 */
final class BulkPeriods {

    /** RocksDB slows writes down only well beyond the files that may wait. */
    static final int SLOWING_FILES = 48;

    static final int STOPPING_FILES = 64;

    private static final int USUAL_FILES = 4;
    private static final int WAITING_FILES = 24;
    private static final long LARGE_BATCH = 64 << 10;

    /** A period goes on while so many bytes come in large batches between two looks. */
    private static final long LEAST_BYTES = 4 << 20;

    /** The space of deleted rows comes back after so many looks, even if the period goes on. */
    private static final int MOST_LOOKS = 30;

    private final RocksDB database;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicBoolean isCalled = new AtomicBoolean();
    private volatile boolean isUnderWay;
    private int looks;

    BulkPeriods(RocksDB database) {
        this.database = database;
    }

    /** Notes a batch, and returns whether it calls for a look. */
    boolean written(long batchBytes) {
        if (batchBytes < LARGE_BATCH) {
            return false;
        }
        bytes.addAndGet(batchBytes);
        return true;
    }

    /** Whether a period has to begin before the next look, because a few seconds of a load fill more than the usual files. */
    boolean isOverdue() {
        return !isUnderWay && bytes.get() >= LEAST_BYTES && isCalled.compareAndSet(false, true);
    }

    /** Begins a period, which the next look continues. */
    void begin() {
        setUnderWay(bytes.get() >= LEAST_BYTES || isUnderWay);
        isCalled.set(false);
    }

    /** Begins or ends a period, and returns whether one is under way. */
    boolean look() {
        boolean isBulk = bytes.getAndSet(0) >= LEAST_BYTES;
        setUnderWay(isBulk);
        looks = isBulk ? looks + 1 : 0;
        return isBulk;
    }

    boolean delaysReclaiming() {
        return looks % MOST_LOOKS != 0;
    }

    private void setUnderWay(boolean isBulk) {
        if (isBulk != isUnderWay) {
            compactAfter(isBulk ? WAITING_FILES : USUAL_FILES);
            isUnderWay = isBulk;
        }
    }

    private void compactAfter(int files) {
        try {
            database.setOptions(MutableColumnFamilyOptions.builder()
                    .setLevel0FileNumCompactionTrigger(files)
                    .build());
        } catch (RocksDBException unsaved) {
            // The option holds even if a full device cannot record it.
        }
    }
}
