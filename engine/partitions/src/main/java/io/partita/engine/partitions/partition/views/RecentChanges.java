package io.partita.engine.partitions.partition.views;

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
    /** Enough for about 20,000 small changes. */
    private static final long MOST_BYTES = 4L << 20;

    private static final int BYTES_OF_AN_OBJECT = 64;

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
                weight += BYTES_OF_AN_OBJECT + change.key().length;
            } else if (space == Space.CHANGES.code() && change.kind() == WriteBatch.Kind.PUT) {
                byte[] encoded = Objects.requireNonNull(change.operand());
                records.add(new RecentRecord(Keyspace.idOf(change.key()), ChangeLog.sequenceOf(change.key()), encoded));
                weight += BYTES_OF_AN_OBJECT + encoded.length;
            }
        }
        if (weight > 0) {
            add(new Batch(index, keys, records, weight + 2 * BYTES_OF_AN_OBJECT));
        }
    }

    private synchronized void add(Batch batch) {
        batches.addFirst(batch);
        bytes += batch.bytes();
        while (bytes > MOST_BYTES) {
            Batch oldest = batches.removeLast();
            bytes -= oldest.bytes();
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
