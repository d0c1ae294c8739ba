package io.partita.engine.storage.rocks;

import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeyOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Short ranges that were read to their end, mostly the items of a partition key. Reading one again needs no iterator of
 * RocksDB, whose creation and first seek cost more than all its entries. They have a {@link RangeCache} of their own,
 * because they would cut the runs of scans into pieces.
 */
record ShortRanges(RangeCache cache, RangeCache ofScans) {
    /**
     * The entries of a range, or null if no run of either cache has them all.
     *
     * @param state {@link RangeCache#written} before the state of the reader was fixed
     */
    OrderedStore.@Nullable Entries find(byte[] from, byte[] to, long state) {
        OrderedStore.Entries known = findIn(cache, from, to, state);
        return known == null ? findIn(ofScans, from, to, state) : known;
    }

    private static OrderedStore.@Nullable Entries findIn(RangeCache runs, byte[] from, byte[] to, long state) {
        CachedRun run = to.length == 0 ? null : runs.find(from, state);
        return run == null || KeyOrder.compare(to, run.to) > 0
                ? null
                : new RunEntries(run, run.lowerBound(from), run.lowerBound(to));
    }

    /** The same walk, which leaves its entries here if it ends soon. */
    OrderedStore.Entries recording(OrderedStore.Entries walk, byte[] from, byte[] to, long state) {
        return to.length == 0 ? walk : new Recording(walk, from, to, state);
    }

    private static final class RunEntries implements OrderedStore.Entries {
        private final CachedRun run;
        private final int end;
        private int index;

        /** Keeps the compiler from dropping the reads that prefetch. */
        @SuppressWarnings("UnusedVariable")
        private final int prefetched;

        RunEntries(CachedRun run, int first, int end) {
            this.run = run;
            this.index = first - 1;
            this.end = end;
            this.prefetched = run.prefetch(first, end);
        }

        @Override
        public boolean next() {
            return ++index < end;
        }

        @Override
        public byte[] key() {
            return run.key(index);
        }

        @Override
        public byte[] value() {
            return run.values[index];
        }

        @Override
        public void close() {
            // It holds nothing of the database.
        }
    }

    private final class Recording implements OrderedStore.Entries {
        private final OrderedStore.Entries walk;
        private final byte[] from;
        private final byte[] to;
        private final long state;
        private final boolean hasRoom = cache.hasRoom(CachedEntries.RUN_BYTES);
        private final List<byte[]> keys = new ArrayList<>();
        private final List<byte[]> values = new ArrayList<>();
        private long bytes = CachedRun.OVERHEAD_BYTES;
        private boolean isShort = true;

        Recording(OrderedStore.Entries walk, byte[] from, byte[] to, long state) {
            this.walk = walk;
            this.from = from;
            this.to = to;
            this.state = state;
        }

        @Override
        public boolean next() {
            boolean found = walk.next();
            if (isShort && found) {
                values.add(walk.value());
                if (hasRoom) {
                    keys.add(walk.key());
                }
                bytes += walk.value().length + CachedRun.ENTRY_OVERHEAD_BYTES;
                isShort = values.size() <= CachedEntries.LONG_WALK && bytes <= CachedEntries.RUN_BYTES;
            } else if (isShort) {
                cache.advance(bytes);
                if (hasRoom) {
                    cache.offer(new CachedRun(from, to, state, keys, values));
                }
            }
            return found;
        }

        @Override
        public byte[] key() {
            return walk.key();
        }

        @Override
        public byte[] value() {
            return walk.value();
        }

        @Override
        public void close() {
            walk.close();
        }
    }
}
