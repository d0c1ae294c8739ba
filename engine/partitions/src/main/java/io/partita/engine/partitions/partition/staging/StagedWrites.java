package io.partita.engine.partitions.partition.staging;

import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.key.KeyEncoding;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The batch that a group of commands adds up to, and the store as it will be when the batch is committed. What is
 * staged is looked up only when a later command reads, so a group of one command pays nothing for it.
 */
public final class StagedWrites {
    private static final int FEW = 1024;

    /** So many steps of a walk cost about as much as one lookup. */
    private static final int STEPS_PER_LOOKUP = 8;

    private final OrderedStore store;
    private final WriteBatch batch = new WriteBatch();

    /** The last change of each key. A row that was fetched counts as a change to what it is. */
    private Map<Key, WriteBatch.Change> latest = new HashMap<>();

    private final List<WriteBatch.Change> ranges = new ArrayList<>();
    private int lookedUp;

    /** The changes of global indexes, as far as {@link #globalIndexes} has sorted them. */
    private final NavigableMap<byte[], WriteBatch.Change> entries = new TreeMap<>(Arrays::compareUnsigned);

    private int sorted;

    /** The keys of the batch, as far as {@link #isWritten} has listed them. */
    private final Set<Key> written = new HashSet<>();

    private int listed;

    /** The commit time of each change, as far as {@link #at} has said it. */
    private long[] times = new long[FEW];

    private int timed;
    private long time;

    private byte @Nullable [] offeredKey;
    private byte @Nullable [] offeredRow;

    /** The position up to which no change has the offered key, or -1 if that is not known. */
    private int offeredAt;

    public StagedWrites(OrderedStore store) {
        this.store = store;
    }

    public WriteBatch batch() {
        return batch;
    }

    public byte @Nullable [] get(byte[] key) {
        List<WriteBatch.Change> changes = batch.changes();
        boolean isOffered = Arrays.equals(key, offeredKey);
        if (isOffered && offeredAt == changes.size()) {
            return offeredRow;
        } else if (!changes.isEmpty() || !latest.isEmpty()) {
            for (; lookedUp < changes.size(); lookedUp++) {
                WriteBatch.Change change = changes.get(lookedUp);
                if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                    latest.keySet().removeIf(staged -> covers(change, staged.bytes));
                    ranges.add(change);
                } else {
                    latest.put(new Key(change.key()), change);
                }
            }
            WriteBatch.Change change = latest.get(new Key(key));
            if (change != null) {
                return change.operand();
            } else if (!ranges.isEmpty() && ranges.stream().anyMatch(range -> covers(range, key))) {
                return null;
            }
        }
        return isOffered ? offeredRow : store.get(key);
    }

    /** Reads committed rows together. */
    public List<byte @Nullable []> committed(List<byte[]> keys) {
        return store.multiGet(keys);
    }

    /**
     * Gives {@link #get} the committed row of one key, until {@link #withdrawOffer}.
     *
     * @param isUnstaged whether the caller knows that no change so far has the key, which spares the index of the batch
     */
    public void offer(byte[] key, byte @Nullable [] row, boolean isUnstaged) {
        offeredKey = key;
        offeredRow = row;
        offeredAt = isUnstaged ? position() : -1;
    }

    public void withdrawOffer() {
        offeredKey = null;
        offeredRow = null;
    }

    /** Reads rows together that {@link #get} is about to be asked for. Nothing may be staged. */
    public void fetch(List<byte[]> keys) {
        List<byte @Nullable []> values = store.multiGet(keys);
        for (int i = 0; i < keys.size(); i++) {
            byte[] value = values.get(i);
            WriteBatch.Kind kind = value == null ? WriteBatch.Kind.DELETE : WriteBatch.Kind.PUT;
            latest.put(new Key(keys.get(i)), new WriteBatch.Change(kind, keys.get(i), value));
        }
    }

    /** Whether the batch puts or deletes a key. */
    public boolean isWritten(byte[] key) {
        for (; listed < position(); listed++) {
            written.add(new Key(batch.changes().get(listed).key()));
        }
        return written.contains(new Key(key));
    }

    /**
     * The places of those keys of a run that one walk shows to have no row. It gives up where rows lie much denser than the keys, and
     * finds none unless the keys ascend.
     */
    public BitSet absent(List<byte[]> keys) {
        BitSet absent = new BitSet(keys.size());
        if (keys.isEmpty()
                || IntStream.range(1, keys.size())
                        .anyMatch(i -> Arrays.compareUnsigned(keys.get(i - 1), keys.get(i)) >= 0)) {
            return absent;
        }
        KeyRange run = new KeyRange(
                keys.get(0), KeyRange.ofKey(keys.get(keys.size() - 1)).to());
        try (OrderedStore.Entries rows = store.range(run.from(), run.to(), false)) {
            byte[] row = rows.next() ? rows.key() : null;
            for (int next = 0, steps = 0; next < keys.size() && steps < FEW + STEPS_PER_LOOKUP * next; ) {
                int order = row == null ? 1 : Arrays.compareUnsigned(row, keys.get(next));
                if (order < 0) {
                    row = rows.next() ? rows.key() : null;
                    steps++;
                } else {
                    absent.set(next++, order > 0);
                }
            }
        }
        for (WriteBatch.Change change : batch.changes()) {
            int place = run.contains(change.key())
                    ? Collections.binarySearch(keys, change.key(), Arrays::compareUnsigned)
                    : -1;
            if (place >= 0) {
                absent.clear(place);
            }
        }
        return absent;
    }

    /** The number in a row, or 0 if there is no row. */
    public long number(byte[] key) {
        byte[] row = get(key);
        return row == null ? 0 : ByteBuffer.wrap(row).getLong();
    }

    public void putNumber(byte[] key, long number) {
        batch.put(key, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** The rows of a small range, in order. */
    public NavigableMap<byte[], byte[]> range(KeyRange range) {
        NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
        try (OrderedStore.Entries stored = store.range(range.from(), range.to(), false)) {
            while (stored.next()) {
                rows.put(stored.key(), stored.value());
            }
        }
        for (WriteBatch.Change change : batch.changes()) {
            if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                rows.keySet().removeIf(key -> covers(change, key));
            } else if (range.contains(change.key())) {
                byte[] value = change.operand();
                if (value == null) {
                    rows.remove(change.key());
                } else {
                    rows.put(change.key(), value);
                }
            }
        }
        return rows;
    }

    /** The entries of global indexes with what is staged now. It ignores removed ranges, which in a store of one process are dropped indexes. */
    public OrderedReads globalIndexes() {
        for (; sorted < position(); sorted++) {
            WriteBatch.Change change = batch.changes().get(sorted);
            if (change.kind() != WriteBatch.Kind.DELETE_RANGE && change.key()[0] == Space.GLOBAL_INDEX.code()) {
                entries.put(change.key(), change);
            }
        }
        return entries.isEmpty() ? store : new OverlaidRows(store, entries);
    }

    private static boolean covers(WriteBatch.Change range, byte[] key) {
        return Arrays.compareUnsigned(range.key(), key) <= 0 && Arrays.compareUnsigned(key, range.operand()) < 0;
    }

    /** Sets the commit time of the changes that follow. */
    public void at(long commitTime) {
        int position = position();
        if (position > times.length) {
            times = Arrays.copyOf(times, 2 * position);
        }
        Arrays.fill(times, timed, position, time);
        timed = position;
        time = commitTime;
    }

    /** The commit time of a change of the batch. */
    public long timeOf(int position) {
        return position < timed ? times[position] : time;
    }

    /** How much is staged, for {@link #rollBack}. */
    public int position() {
        return batch.changes().size();
    }

    /** Forgets what was staged behind the position. */
    public void rollBack(int position) {
        List<WriteBatch.Change> changes = batch.changes();
        if (changes.size() > position) {
            changes.subList(position, changes.size()).clear();
            timed = Math.min(timed, position);
            forgetLookups();
        }
    }

    public void clear() {
        batch.clear();
        times = times.length > FEW ? new long[FEW] : times;
        timed = 0;
        forgetLookups();
    }

    private void forgetLookups() {
        // Clearing would walk a table as large as the largest batch so far.
        latest = new HashMap<>();
        ranges.clear();
        lookedUp = 0;
        entries.clear();
        sorted = 0;
        written.clear();
        listed = 0;
    }

    /** A key in a map. */
    private static final class Key {
        private final byte[] bytes;

        Key(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return KeyEncoding.hashCodeOf(bytes);
        }
    }
}
