package io.partita.engine.storage.rocks;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The memory that some range caches share. A busy one takes the room of runs that have grown old in any of them. Safe for any number of threads. */
final class RangeRoom {
    /** A run is old when this many times the size of the room were read since its last use. */
    private static final int OLD_AFTER_SIZES = 8;

    final AtomicLong bytes = new AtomicLong();

    /** The bytes that long walks have read. */
    final AtomicLong clock = new AtomicLong();

    final Set<RangeCache> caches = ConcurrentHashMap.newKeySet();
    private final long maxBytes;

    /** Before this time of the clock, no run can be old. */
    private volatile long nextSweep;

    RangeRoom(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    boolean fits(long more) {
        return bytes.get() + more <= maxBytes;
    }

    /** Removes old runs if that may help. The caller holds the lock of no cache. */
    boolean makeRoom(long more) {
        if (!fits(more) && more <= maxBytes && clock.get() >= nextSweep) {
            long now = clock.get();
            nextSweep = now + maxBytes;
            caches.forEach(cache -> cache.removeUnusedSince(now - OLD_AFTER_SIZES * maxBytes));
        }
        return fits(more);
    }
}
