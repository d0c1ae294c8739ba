package io.partita.engine.storage.rocks;

import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeyOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A walk over a frozen state, in either direction, that goes from one run of a {@link RangeCache} to the next. It opens
 * an iterator of RocksDB only for a gap, reads that in growing pieces, and leaves them in the cache. For one thread.
 */
final class LazyEntries implements OrderedStore.Entries {
    /** A piece has this many entries, and half as many as the walk has returned. */
    private static final int FIRST_PIECE = 6;

    private static final int PREFETCHED_ENTRIES = 4;

    private final RangeCache cache;
    private final long written;
    private final long sequence;
    private final OrderedReads state;
    private final boolean descending;

    /** What remains of the range beyond the current run. */
    private byte[] from;

    private byte[] to;

    private @Nullable CachedRun run;
    private int index;
    private int leftInRun;
    private long returned;

    /** What prefetching has read; kept so that the compiler keeps the reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    /** The walk over the current gap, or null outside of one. */
    private OrderedStore.@Nullable Entries gap;

    private byte[] gapEnd = {};

    LazyEntries(
            RangeCache cache, RocksSnapshot snapshot, OrderedReads state, byte[] from, byte[] to, boolean descending) {
        this.cache = cache;
        this.written = snapshot.written;
        this.sequence = snapshot.sequence;
        this.state = state;
        this.from = from;
        this.to = to;
        this.descending = descending;
    }

    @Override
    public boolean next() {
        while (leftInRun == 0) {
            if (KeyOrder.compare(from, to) >= 0) {
                run = null;
                return false;
            }
            enter(nextRun());
        }
        if (returned % PREFETCHED_ENTRIES == 0) {
            int count = Math.min(leftInRun, PREFETCHED_ENTRIES);
            prefetched = current().prefetch(descending ? index - count : index + 1, count);
        }
        leftInRun--;
        returned++;
        index += descending ? -1 : 1;
        return true;
    }

    private CachedRun nextRun() {
        if (gap == null) {
            CachedRun known =
                    descending ? cache.findBefore(to, written, sequence) : cache.find(from, written, sequence);
            if (known != null) {
                return known;
            }
            byte[] neighbour = descending ? cache.previousEnd(to) : cache.nextRun(from);
            boolean isWithin =
                    neighbour != null && KeyOrder.compare(from, neighbour) < 0 && KeyOrder.compare(neighbour, to) < 0;
            gapEnd = isWithin ? neighbour : descending ? from : to;
            gap = descending ? state.range(gapEnd, to, true) : state.range(from, gapEnd, false);
        }
        CachedRun piece = readPiece(gap);
        cache.advance(piece.bytes());
        if (cache.hasRoom(piece.bytes())) {
            cache.offerPiece(piece);
        } else {
            // A piece costs a seek however small it is. So the runs of a past report grow old soon if short reads need
            // their room.
            cache.advance(CachedEntries.RUN_BYTES);
        }
        return piece;
    }

    private CachedRun readPiece(OrderedStore.Entries stored) {
        List<byte[]> keys = new ArrayList<>();
        List<byte[]> values = new ArrayList<>();
        long bytes = 0;
        while (stored.next()) {
            byte[] key = stored.key();
            byte[] value = stored.value();
            keys.add(key);
            values.add(value);
            bytes += key.length + value.length + CachedRun.ENTRY_OVERHEAD_BYTES;
            if (keys.size() >= FIRST_PIECE + returned / 2 || bytes >= CachedEntries.RUN_BYTES) {
                return piece(descending ? key : Arrays.copyOf(key, key.length + 1), keys, values);
            }
        }
        close();
        return piece(gapEnd, keys, values);
    }

    /** @param end where the piece ends in the direction of the walk */
    private CachedRun piece(byte[] end, List<byte[]> keys, List<byte[]> values) {
        if (!descending) {
            return new CachedRun(from, end, written, keys, values);
        }
        Collections.reverse(keys);
        Collections.reverse(values);
        return new CachedRun(end, to, written, keys, values);
    }

    private void enter(CachedRun next) {
        int first = next.lowerBound(from);
        int end = next.lowerBound(to);
        run = next;
        leftInRun = end - first;
        if (descending) {
            index = end;
            to = next.from;
        } else {
            index = first - 1;
            from = next.to;
        }
    }

    @Override
    public byte[] key() {
        return current().key(index);
    }

    @Override
    public byte[] value() {
        return current().values[index];
    }

    private CachedRun current() {
        if (run == null) {
            throw new IllegalStateException("there is no entry here: next() was not called, or has said so");
        }
        return run;
    }

    @Override
    public void close() {
        if (gap != null) {
            gap.close();
            gap = null;
        }
    }
}
