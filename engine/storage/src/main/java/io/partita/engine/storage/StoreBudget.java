package io.partita.engine.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How much memory a store on disk may take. About; a store needs some more for what is in use at the moment.
 *
 * @param blockCacheBytes outside of the heap, for blocks of files as they lie on disk, uncompressed, with their
 *     indexes and filters
 * @param writeBufferBytes outside of the heap, for writes that are in the log and not yet in sorted files; two
 *     such buffers at most
 * @param rowCacheBytes on the heap, for rows that are read often; 0 for none
 * @param rangeCacheBytes on the heap, for long ranges that are read again, and a quarter as much again for short ones; 0 for none
 * @param columnCacheBytes on the heap, for the columns that reports read; 0 for none
 * @param sharedIn null for caches of its own. Stores with equal budgets that name a directory share their caches by need
 */
public record StoreBudget(
        long blockCacheBytes,
        long writeBufferBytes,
        long rowCacheBytes,
        long rangeCacheBytes,
        long columnCacheBytes,
        @Nullable Path sharedIn) {
    private static final long MEGABYTE = 1 << 20;

    /** 64 MB of blocks, two write buffers of 32 MB, 32 MB of rows, of ranges a sixteenth of the heap, up to 256 MB, and of columns an eighth. */
    public static final StoreBudget DEFAULT = new StoreBudget(
            64 * MEGABYTE,
            32 * MEGABYTE,
            32 * MEGABYTE,
            Math.min(256 * MEGABYTE, Runtime.getRuntime().maxMemory() / 16),
            Runtime.getRuntime().maxMemory() / 8,
            null);

    /** A budget with as much for ranges and for columns as for rows. */
    public StoreBudget(long blockCacheBytes, long writeBufferBytes, long rowCacheBytes) {
        this(blockCacheBytes, writeBufferBytes, rowCacheBytes, rowCacheBytes);
    }

    public StoreBudget(long blockCacheBytes, long writeBufferBytes, long rowCacheBytes, long rangeCacheBytes) {
        this(blockCacheBytes, writeBufferBytes, rowCacheBytes, rangeCacheBytes, rangeCacheBytes, null);
    }

    public StoreBudget {
        if (blockCacheBytes < 0
                || writeBufferBytes < 64 << 10
                || rowCacheBytes < 0
                || rangeCacheBytes < 0
                || columnCacheBytes < 0) {
            throw new IllegalArgumentException("caches have 0 bytes or more and a write buffer has 64 KB or more, not "
                    + blockCacheBytes + ", " + rowCacheBytes + ", " + rangeCacheBytes + ", " + columnCacheBytes
                    + " and " + writeBufferBytes);
        }
    }

    /**
     * Divides one size among the caches. Rows, ranges and columns get three quarters of it, up to half of the heap, and blocks get the rest.
     *
     * @param bytes 0 leaves the caches as they are
     */
    public StoreBudget withCaches(long bytes) {
        long onHeap = Math.min(bytes / 4 * 3, Runtime.getRuntime().maxMemory() / 2);
        return bytes == 0
                ? this
                : new StoreBudget(bytes - onHeap, writeBufferBytes, onHeap / 4, onHeap / 5, onHeap / 2, sharedIn);
    }
}
