package io.partita.engine.partitions.partition.staging;

import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.storage.ChunkRows;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** The rows of one state with some of them replaced or removed. */
public final class OverlaidRows implements OrderedReads {

    private final OrderedReads below;
    private final NavigableMap<byte[], WriteBatch.Change> changes;

    /** @param changes puts and deletes by their keys; not changed during a read */
    public OverlaidRows(OrderedReads below, NavigableMap<byte[], WriteBatch.Change> changes) {
        this.below = below;
        this.changes = changes;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        WriteBatch.Change change = changes.get(key);
        return change == null ? below.get(key) : change.operand();
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        keys.forEach(key -> values.add(get(key)));
        return values;
    }

    /** The range must have an end. */
    @Override
    public OrderedStore.Entries range(byte[] from, byte[] to, boolean descending) {
        NavigableMap<byte[], WriteBatch.Change> within = changes.subMap(from, true, to, false);
        return new Merge(
                below.range(from, to, descending),
                (descending ? within.descendingMap() : within).values().iterator(),
                descending ? -1 : 1);
    }

    @Override
    public OrderedStore.Entries cachedRange(byte[] from, byte[] to) {
        return new Merge(
                below.cachedRange(from, to), changes.subMap(from, to).values().iterator(), 1);
    }

    @Override
    public ChunkRows chunk(byte[] from, byte[] to, ChunkShape shape) {
        ChunkRows rows = below.chunk(from, to, shape);
        return rows.after(changes.subMap(from, rows.end()).values());
    }

    /** How many more rows a range has than in the state below. */
    public long growth(KeyRange range) {
        return changes.subMap(range.from(), range.to()).values().stream()
                .mapToLong(change -> (change.operand() == null ? 0 : 1) - (below.get(change.key()) == null ? 0 : 1))
                .sum();
    }

    /** Walks over rows and changes side by side. */
    private static final class Merge implements OrderedStore.Entries {

        private final OrderedStore.Entries rows;
        private final Iterator<WriteBatch.Change> changes;
        private final int direction;
        private byte @Nullable [] nextRow;
        private WriteBatch.@Nullable Change nextChange;
        private byte @Nullable [] key;
        private byte @Nullable [] value;
        private boolean hasBegun;

        Merge(OrderedStore.Entries rows, Iterator<WriteBatch.Change> changes, int direction) {
            this.rows = rows;
            this.changes = changes;
            this.direction = direction;
        }

        @Override
        public boolean next() {
            if (!hasBegun) {
                hasBegun = true;
                stepRows();
                stepChanges();
            }
            value = null;
            while (value == null && (nextRow != null || nextChange != null)) {
                take(nextRow, nextChange);
            }
            return value != null;
        }

        private void take(byte @Nullable [] row, WriteBatch.@Nullable Change change) {
            int order = change == null ? -1 : row == null ? 1 : direction * Arrays.compareUnsigned(row, change.key());
            if (change == null || order < 0) {
                key = row;
                value = rows.value();
            } else {
                key = change.key();
                value = change.operand();
                stepChanges();
            }
            if (order <= 0) {
                stepRows();
            }
        }

        private void stepRows() {
            nextRow = rows.next() ? rows.key() : null;
        }

        private void stepChanges() {
            nextChange = changes.hasNext() ? changes.next() : null;
        }

        @Override
        public byte[] key() {
            return ofEntry(key);
        }

        @Override
        public byte[] value() {
            return ofEntry(value);
        }

        private byte[] ofEntry(byte @Nullable [] part) {
            if (part == null || value == null) {
                throw new IllegalStateException("there is no entry here: next() was not called, or has said so");
            }
            return part;
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
