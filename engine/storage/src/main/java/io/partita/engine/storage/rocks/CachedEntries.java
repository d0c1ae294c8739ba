package io.partita.engine.storage.rocks;

import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ascending walk that takes the runs of a {@link RangeCache}, and reads the gaps between them from the database. Once
 * it has turned out to be long, it leaves what it reads there in the cache. For one thread.
 */
final class CachedEntries implements OrderedStore.Entries {
    /** A shorter walk is mostly a query by key, which {@link ShortRanges} keeps. */
    static final int LONG_WALK = 64;

    /** A write to one entry costs the cache about so much. */
    static final int RUN_BYTES = 32 << 10;

    private final RangeCache cache;
    private final RocksEntries stored;
    private final byte[] to;
    private final long state;

    /** Where the walk goes on after the run or gap that it is in; null if it ends with that. */
    private byte @Nullable [] rest;

    private @Nullable CachedRun run;
    private int index;
    private int end;
    private boolean isInGap;
    private long entries;

    /** Keeps the compiler from dropping the reads that prefetch. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    /** In a gap: the entry, whose key is read only if it is needed. */
    private byte @Nullable [] key;

    private byte[] value = {};

    /** Where the run begins that is being collected, or null if none is. */
    private byte @Nullable [] collectedFrom;

    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> values = new ArrayList<>();
    private long gapBytes;

    /**
     * @param stored of the same range, not begun
     * @param state {@link RangeCache#written} before the state of the stored entries was fixed
     */
    CachedEntries(RangeCache cache, RocksEntries stored, byte[] from, byte[] to, long state) {
        this.cache = cache;
        this.stored = stored;
        this.rest = from;
        this.to = to;
        this.state = state;
    }

    @Override
    public boolean next() {
        while (!(run != null ? ++index < end : isInGap && nextStored())) {
            run = null;
            isInGap = false;
            if (rest == null) {
                return false;
            }
            enter(rest);
        }
        if (run != null && index % CachedRun.PREFETCHED_ENTRIES == 0) {
            prefetched = run.prefetch(index, end);
        }
        entries++;
        return true;
    }

    private void enter(byte[] from) {
        stored.checkOpen();
        run = cache.find(from, state);
        if (run != null) {
            rest = beforeEnd(run.to);
            index = run.lowerBound(from) - 1;
            end = rest == null ? run.lowerBound(to) : run.values.length;
            cache.advance(entries < LONG_WALK ? 0 : run.bytes());
        } else {
            rest = beforeEnd(cache.nextRun(from));
            isInGap = true;
            stored.restartAt(from);
            collectFrom(entries < LONG_WALK ? null : from);
        }
    }

    private byte @Nullable [] beforeEnd(byte @Nullable [] bound) {
        return bound != null && (to.length == 0 || Arrays.compareUnsigned(bound, to) < 0) ? bound : null;
    }

    private boolean nextStored() {
        key = null;
        if (!stored.next() || (rest != null && Arrays.compareUnsigned(key(), rest) >= 0)) {
            leaveRun(rest == null ? to : rest);
            return false;
        }
        if (gapBytes >= RUN_BYTES || entries == LONG_WALK) {
            leaveRun(key());
            collectFrom(key());
        }
        value = stored.value();
        gapBytes += value.length + CachedRun.ENTRY_OVERHEAD_BYTES;
        if (collectedFrom != null) {
            keys.add(key());
            values.add(value);
        }
        return true;
    }

    private void collectFrom(byte @Nullable [] from) {
        collectedFrom = from != null && cache.hasRoom(2 * RUN_BYTES) ? from : null;
    }

    /** @param bound of the run, exclusive; empty for no end, which no run has */
    private void leaveRun(byte[] bound) {
        if (collectedFrom != null && Arrays.compareUnsigned(collectedFrom, bound) < 0) {
            cache.offer(new CachedRun(collectedFrom, bound, state, keys, values));
        }
        cache.advance(entries < LONG_WALK ? 0 : gapBytes);
        collectedFrom = null;
        keys.clear();
        values.clear();
        gapBytes = 0;
    }

    @Override
    public byte[] key() {
        if (run != null) {
            return run.key(index);
        }
        checkInGap();
        key = key == null ? stored.key() : key;
        return key;
    }

    @Override
    public byte[] value() {
        if (run != null) {
            return run.values[index];
        }
        checkInGap();
        return value;
    }

    private void checkInGap() {
        if (!isInGap) {
            throw new IllegalStateException("there is no entry here: next() was not called, or has said so");
        }
    }

    @Override
    public void close() {
        stored.close();
    }
}
