package io.partita.engine.storage.rocks;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.partita.engine.storage.WriteBatch;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Rows that are read often, on the heap, never older than the database beside which they lie.
 *
 * <p>The protocol: keys share stripes by their hash, and a stripe has a number that is odd while a commit changes one
 * of its keys and that is another one afterwards.
 * <ol>
 *   <li>A commit makes the stripes of its keys odd, then removes the keys from the cache, then writes to the
 *       database, then gives the keys that had been cached their new values, then makes the stripes even.
 *   <li>A reader that finds a row uses it. Otherwise it notes the stripe's number, reads the database, and leaves
 *       the row if the number was even and is still the same. This last look and the leaving are one step for the key
 *       (as is its removal), so that either the commit's removal comes later and takes the old row, or the
 *       reader sees the odd number and leaves nothing.
 * </ol>
 * So while the database changes, none of the changed keys is cached, and all readers see the change at the
 * instant at which the database has it: a batch is as atomic with the cache as without.
 *
 * <p>A stripe takes its number from the count of commits. So the cache also serves an earlier state, for the keys of all
 * stripes that no commit has touched since.
 *
 * <p>Reads may come from any number of threads; commits come one at a time.
 */
final class RowCache {
    private static final int STRIPES = 4096;
    private static final byte[] NO_END = {};
    /** What the cache and the two arrays take besides their contents. */
    private static final int ROW_OVERHEAD_BYTES = 120;
    /** Larger rows gain little by being cached. */
    private static final int MAX_ROW_BYTES = 64 << 10;

    private static final int MAX_ABSENT_KEY_BYTES = 256;

    /** A key had no row while its stripe had this number. */
    private record Absence(RowKey key, long stamp) {}

    /** The latest of each stripe. An insert looks for its key in the statement, and again in the commit. */
    private final AtomicReferenceArray<@Nullable Absence> absences = new AtomicReferenceArray<>(STRIPES);

    private final Cache<RowKey, byte[]> rows;
    private final boolean enabled;
    private final int store;
    private final AtomicLongArray stripes = new AtomicLongArray(STRIPES);
    /** Odd during a commit, and another number after it. */
    private volatile long commits;

    /** @param rows from {@link #newRows}; they may also have those of stores with other numbers */
    RowCache(Cache<RowKey, byte[]> rows, int store) {
        this.rows = rows;
        this.store = store;
        this.enabled = rows.policy().eviction().orElseThrow().getMaximum() > 0;
    }

    RowKey key(byte[] bytes) {
        return new RowKey(store, bytes);
    }

    static Cache<RowKey, byte[]> newRows(long maxBytes) {
        return Caffeine.newBuilder()
                .maximumWeight(maxBytes)
                .weigher((RowKey key, byte[] value) -> ROW_OVERHEAD_BYTES + key.bytes().length + value.length)
                // Upkeep is a little work now and then; it needs no thread of its own.
                .executor(Runnable::run)
                .build();
    }

    byte @Nullable [] get(RowKey key) {
        return rows.getIfPresent(key);
    }

    /** To be noted before the database is read. */
    long stamp(RowKey key) {
        return stripes.get(stripe(key));
    }

    /** Odd during a commit. A reader notes it before it fixes its state. */
    long commits() {
        return commits;
    }

    /** Whether a key with this {@link #stamp} has had the same value ever since a reader noted the {@link #commits}. */
    static boolean isUnchanged(long stamp, long noted) {
        return stamp <= (noted & ~1L);
    }

    /** Whether a key is known to have no row as long as it has this {@link #stamp}. */
    boolean isAbsent(RowKey key, long stamp) {
        Absence known = absences.get(stripe(key));
        return known != null && known.stamp() == stamp && known.key().equals(key);
    }

    /** Leaves a row, or null for its absence, that was read after the stamp was noted. */
    void offer(RowKey key, byte @Nullable [] value, long stamp) {
        if (!enabled || (stamp & 1) != 0) {
            return;
        }
        int stripe = stripe(key);
        if (value == null && key.bytes().length <= MAX_ABSENT_KEY_BYTES) {
            absences.lazySet(stripe, new Absence(key, stamp));
        } else if (value != null && value.length <= MAX_ROW_BYTES) {
            rows.asMap().compute(key, (same, present) -> stripes.get(stripe) == stamp ? value : present);
        }
    }

    /**
     * Removes what a batch is about to change, and keeps it out until {@link #end}.
     *
     * @return the keys that were cached; none if the batch removes a range, which may cover their new values
     */
    Set<RowKey> begin(WriteBatch batch) {
        commits = commits | 1;
        Set<RowKey> cached = new HashSet<>();
        NavigableMap<byte[], byte[]> ranges = new TreeMap<>(Arrays::compareUnsigned);
        for (WriteBatch.Change change : batch.changes()) {
            if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                ranges.merge(change.key(), Objects.requireNonNullElse(change.operand(), NO_END), RowCache::laterEnd);
            } else {
                RowKey key = key(change.key());
                beginStripe(stripe(key));
                if (rows.asMap().remove(key) != null) {
                    cached.add(key);
                }
            }
        }
        if (ranges.isEmpty()) {
            return cached;
        }
        beginAll();
        removeRanges(ranges);
        return Set.of();
    }

    /**
     * Lets the keys of a batch be cached again.
     *
     * @param cached the keys whose new values are worth keeping; none if the batch was not written
     */
    void end(WriteBatch batch, Set<RowKey> cached) {
        boolean all = false;
        // A load changes few cached keys, and their first bytes spare most others a hash.
        long spaces = 0;
        for (RowKey key : cached) {
            spaces |= spaceBit(key.bytes());
        }
        for (WriteBatch.Change change : batch.changes()) {
            byte @Nullable [] operand = change.operand();
            if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                all = true;
            } else if ((spaces & spaceBit(change.key())) != 0) {
                RowKey key = key(change.key());
                if (operand == null || operand.length > MAX_ROW_BYTES) {
                    rows.invalidate(key);
                } else if (cached.contains(key)) {
                    rows.put(key, operand);
                }
            }
        }
        if (all || batch.changes().size() >= STRIPES / 4) {
            // A look at every stripe costs less than hashing so many keys again.
            endAll();
        } else {
            batch.changes().forEach(change -> endStripe(stripe(key(change.key()))));
        }
        commits = (commits | 1) + 1;
    }

    private static long spaceBit(byte[] key) {
        return 1L << (key.length == 0 ? 0 : key[0]);
    }

    /** Forgets everything, and caches nothing until {@link #resume}. */
    void suspend() {
        commits = commits | 1;
        beginAll();
        rows.asMap().keySet().removeIf(key -> key.store == store);
    }

    void resume() {
        endAll();
        commits = (commits | 1) + 1;
    }

    /** Walks the cache once for all ranges, because dropping a table removes some for each of its partitions. */
    private void removeRanges(NavigableMap<byte[], byte[]> ends) {
        // Each beginning gets the latest end so far, so the last beginning before a key decides.
        byte[] reach = ends.firstEntry().getValue();
        for (Map.Entry<byte[], byte[]> range : ends.entrySet()) {
            reach = laterEnd(reach, range.getValue());
            range.setValue(reach);
        }
        rows.asMap().keySet().removeIf(key -> {
            Map.Entry<byte[], byte[]> range = key.store == store ? ends.floorEntry(key.bytes()) : null;
            return range != null
                    && (range.getValue().length == 0 || Arrays.compareUnsigned(key.bytes(), range.getValue()) < 0);
        });
    }

    private static byte[] laterEnd(byte[] one, byte[] other) {
        return one.length == 0 || (other.length > 0 && Arrays.compareUnsigned(one, other) > 0) ? one : other;
    }

    private void beginAll() {
        for (int i = 0; i < STRIPES; i++) {
            beginStripe(i);
        }
    }

    private void endAll() {
        for (int i = 0; i < STRIPES; i++) {
            endStripe(i);
        }
    }

    private void beginStripe(int stripe) {
        stripes.set(stripe, commits);
    }

    /** May be called again for a stripe that is even already, which then stays. */
    private void endStripe(int stripe) {
        long number = stripes.get(stripe);
        if ((number & 1) != 0) {
            stripes.set(stripe, number + 1);
        }
    }

    private static int stripe(RowKey key) {
        int hash = key.hashCode();
        return (hash ^ (hash >>> 16)) & (STRIPES - 1);
    }
}
