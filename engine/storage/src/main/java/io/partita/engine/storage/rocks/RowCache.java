package io.partita.engine.storage.rocks;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.partita.engine.storage.WriteBatch;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rows that are read often, on the heap, never older than the database beside which they lie.
 *
 * <p>The protocol: keys share stripes by their hash, and a stripe has a number that is odd while a commit changes one
 * of its keys and that is another one afterwards.
 * <ol>
 *   <li>A commit makes the stripes of its keys odd, then empties their cached rows, then writes to the
 *       database, then gives the keys that had been cached their new values, then makes the stripes even.
 *   <li>A reader that finds a row uses it. Otherwise it notes the stripe's number, reads the database, and leaves
 *       the row if the number was even and is still the same. This last look and the leaving are one step for the key
 *       (as is a removal), so that either the commit comes later and empties or removes the old row, or the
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
    private static final int STRIPES = 1024;
    /** What the cache and the two arrays take besides their contents. */
    private static final int ROW_OVERHEAD_BYTES = 144;
    /** Larger rows gain little by being cached. */
    private static final int MAX_ROW_BYTES = 64 << 10;

    private final Cache<RowKey, CachedRow> rows;
    private final boolean enabled;
    private final AtomicLongArray stripes = new AtomicLongArray(STRIPES);
    /** Odd during a commit, and another number after it. */
    private volatile long commits;

    /** The rows that the running commit has emptied. For the committing thread. */
    private Map<RowKey, CachedRow> emptied = new HashMap<>();

    /** The place of a value. A commit reuses it for a value of the same length, which spares the cache a removal and an insertion. */
    private static final class CachedRow {
        private final int length;

        /** Null while a commit changes it. */
        private volatile byte @Nullable [] value;

        /** What that commit leaves, or null if the row has to go. For the committing thread. */
        private byte @Nullable [] next;

        CachedRow(byte[] value) {
            this.length = value.length;
            this.value = value;
        }
    }

    RowCache(long maxBytes) {
        enabled = maxBytes > 0;
        rows = Caffeine.newBuilder()
                .maximumWeight(maxBytes)
                .weigher((RowKey key, CachedRow row) -> ROW_OVERHEAD_BYTES + key.bytes().length + row.length)
                // Upkeep is a little work now and then; it needs no thread of its own.
                .executor(Runnable::run)
                .build();
    }

    byte @Nullable [] get(RowKey key) {
        CachedRow row = rows.getIfPresent(key);
        return row == null ? null : row.value;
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

    /** Leaves a row that was read from the database after the stamp was noted. */
    void offer(RowKey key, byte[] value, long stamp) {
        if (!enabled || (stamp & 1) != 0 || value.length > MAX_ROW_BYTES) {
            return;
        }
        int stripe = stripe(key);
        rows.asMap().computeIfAbsent(key, same -> stripes.get(stripe) == stamp ? new CachedRow(value) : null);
    }

    /** Hides what a batch is about to change, and keeps it out until {@link #end}. */
    void begin(WriteBatch batch) {
        commits = commits | 1;
        for (WriteBatch.Change change : batch.changes()) {
            if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                beginAll();
                removeRange(change);
            } else {
                empty(new RowKey(change.key()), change.operand());
            }
        }
    }

    private void empty(RowKey key, byte @Nullable [] next) {
        beginStripe(stripe(key));
        CachedRow row = rows.getIfPresent(key);
        if (row == null) {
            // Unlike the lookup, the removal waits for a reader that is leaving the row.
            rows.invalidate(key);
            emptied.remove(key);
        } else {
            row.value = null;
            row.next = next;
            emptied.put(key, row);
        }
    }

    private void refill(RowKey key, CachedRow row, byte @Nullable [] value) {
        if (value == null || value.length > MAX_ROW_BYTES) {
            rows.invalidate(key);
        } else if (value.length == row.length) {
            row.value = value;
        } else {
            rows.put(key, new CachedRow(value));
        }
    }

    /** Lets the keys of a batch be cached again. A key that it has changed several times gets only its last value. */
    void end(WriteBatch batch, boolean isWritten) {
        emptied.forEach((key, row) -> refill(key, row, isWritten ? row.next : null));
        // Clearing would walk a table as large as the largest batch so far.
        emptied = new HashMap<>();
        boolean all = false;
        for (WriteBatch.Change change : batch.changes()) {
            if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                removeRange(change);
                all = true;
            }
        }
        if (all || batch.changes().size() >= STRIPES / 4) {
            // A look at every stripe costs less than hashing so many keys again.
            endAll();
        } else {
            batch.changes().forEach(change -> endStripe(stripe(new RowKey(change.key()))));
        }
        commits = (commits | 1) + 1;
    }

    /** Forgets everything, and caches nothing until {@link #resume}. */
    void suspend() {
        commits = commits | 1;
        beginAll();
        rows.invalidateAll();
    }

    void resume() {
        endAll();
        commits = (commits | 1) + 1;
    }

    private void removeRange(WriteBatch.Change range) {
        byte[] from = range.key();
        byte @Nullable [] to = range.operand();
        Predicate<RowKey> isWithin = key -> Arrays.compareUnsigned(key.bytes(), from) >= 0
                && (to == null || to.length == 0 || Arrays.compareUnsigned(key.bytes(), to) < 0);
        rows.asMap().keySet().removeIf(isWithin);
        emptied.keySet().removeIf(isWithin);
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
