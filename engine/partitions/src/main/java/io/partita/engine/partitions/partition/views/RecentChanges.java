package io.partita.engine.partitions.partition.views;

import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.storage.WriteBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the latest batches of a replica have changed, by which its leader checks optimistic reads. A position is the index of a command in the log.
 * One thread records; any thread may ask.
 */
public final class RecentChanges {
    /** Enough for about 20,000 small changes, or half as many with the keys of their index entries. */
    private static final long MOST_BYTES = 4L << 20;

    static final int BYTES_OF_AN_OBJECT = 64;

    private final Deque<Batch> batches = new ArrayDeque<>();
    private long bytes;

    /** The changes up to this position are unknown. */
    private long forgotten;

    private volatile long position;

    /**
     * What one batch has changed.
     *
     * @param keys of items and index entries
     * @param records the new rows of the change log
     * @param bytes without the keys that its records keep
     */
    public record Batch(long position, List<byte[]> keys, List<RecentRecord> records, long bytes) {}

    public RecentChanges(long position) {
        this.forgotten = position;
        this.position = position;
    }

    /** The position up to which the store, the sizes and the change log of the replica are complete. */
    public long position() {
        return position;
    }

    /** Everything up to a position is published. */
    public void reach(long published) {
        position = published;
    }

    /** Keeps a batch that is in the store. The caller has not yet removed the locks that the batch ends from memory. */
    public void record(long index, WriteBatch batch) {
        List<byte[]> keys = new ArrayList<>();
        List<RecentRecord> records = new ArrayList<>();
        long weight = 0;
        for (WriteBatch.Change change : batch.changes()) {
            int space = change.key()[0];
            if (space == Space.ITEMS.code()
                    || space == Space.LOCAL_INDEX.code()
                    || space == Space.GLOBAL_INDEX.code()) {
                if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                    forget(index);
                    return;
                }
                keys.add(change.key());
                weight += weight(change.key());
            } else if (space == Space.CHANGES.code() && change.kind() == WriteBatch.Kind.PUT) {
                byte[] encoded = Objects.requireNonNull(change.operand());
                records.add(new RecentRecord(Keyspace.idOf(change.key()), ChangeLog.sequenceOf(change.key()), encoded));
                weight += weight(encoded);
            }
        }
        if (weight > 0) {
            add(new Batch(index, keys, records, weight + 2 * BYTES_OF_AN_OBJECT));
        }
    }

    static long weight(byte[] array) {
        return BYTES_OF_AN_OBJECT + (long) array.length;
    }

    /** The storage keys of the entries that a record of a batch changes in the global indexes of its table. They are kept for later checks. */
    public List<byte[]> changedEntries(Batch batch, RecentRecord change, Table table) {
        List<byte[]> keys = change.keptKeys(table);
        if (keys == null) {
            keys = change.decodeKeys(table);
            keep(batch, change, table, keys);
        }
        return keys;
    }

    private synchronized void keep(Batch batch, RecentRecord change, Table table, List<byte[]> keys) {
        if (batch.position() > forgotten) {
            long before = change.keptBytes();
            change.keep(table, keys);
            grow(change.keptBytes() - before);
        }
    }

    private synchronized void add(Batch batch) {
        batches.addFirst(batch);
        grow(batch.bytes());
    }

    /** Forgets the oldest batches to make room. The caller holds the monitor. */
    private void grow(long growth) {
        bytes += growth;
        while (bytes > MOST_BYTES) {
            Batch oldest = batches.removeLast();
            bytes -= oldest.bytes();
            for (RecentRecord change : oldest.records()) {
                bytes -= change.keptBytes();
            }
            forgotten = oldest.position();
        }
    }

    /** Fails the checks of all reads before a position. */
    public synchronized void forget(long index) {
        batches.clear();
        bytes = 0;
        forgotten = index;
    }

    /** The batches after a position, the newest first, or null if some of them are forgotten. */
    public synchronized @Nullable List<Batch> after(long since) {
        if (since < forgotten) {
            return null;
        }
        List<Batch> later = new ArrayList<>();
        for (Batch batch : batches) {
            if (batch.position() <= since) {
                break;
            }
            later.add(batch);
        }
        return later;
    }
}
