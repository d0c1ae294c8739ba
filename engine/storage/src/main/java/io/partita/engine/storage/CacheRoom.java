package io.partita.engine.storage;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The memory that some caches share. A busy one takes the room of what has grown old in any of them. Safe for any number of threads. */
public final class CacheRoom {

    /** An entry is old when this many times the size of the room were read since its last use. */
    private static final int OLD_AFTER_SIZES = 8;

    private final AtomicLong bytes = new AtomicLong();

    /** The bytes that were read. */
    private final AtomicLong clock = new AtomicLong();

    private final Set<Tenant> tenants = ConcurrentHashMap.newKeySet();
    private final long maxBytes;

    /** Before this time of the clock, no entry can be old. */
    private volatile long nextSweep;

    /** A cache in the room. */
    public interface Tenant {
        void removeUnusedSince(long time);
    }

    public CacheRoom(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The set itself. */
    public Set<Tenant> tenants() {
        return tenants;
    }

    /** Counts more bytes, or fewer, and returns all that are held. */
    public long hold(long more) {
        return bytes.addAndGet(more);
    }

    public long now() {
        return clock.get();
    }

    /** Takes note of bytes that were read, from a cache or from the store, and returns the new time. */
    public long advance(long read) {
        return clock.addAndGet(read);
    }

    public boolean fits(long more) {
        return bytes.get() + more <= maxBytes;
    }

    /** Whether more than half of it is free. */
    boolean isAmple() {
        return fits(maxBytes / 2);
    }

    /** Removes old entries if that may help, and tells whether more bytes fit. The caller holds the lock of no cache. */
    public boolean makeRoom(long more) {
        if (!fits(more) && more <= maxBytes && clock.get() >= nextSweep) {
            long now = clock.get();
            nextSweep = now + maxBytes;
            tenants.forEach(tenant -> tenant.removeUnusedSince(now - OLD_AFTER_SIZES * maxBytes));
        }
        return fits(more);
    }
}
