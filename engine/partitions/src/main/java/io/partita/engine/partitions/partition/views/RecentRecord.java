package io.partita.engine.partitions.partition.views;

import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change record among the {@link RecentChanges}. Many checks ask for its entries in the same index, so it keeps its last answer. Safe for any number of threads. */
public final class RecentRecord {
    private final int partition;
    private final long sequence;
    private final byte[] encoded;
    private volatile @Nullable KeysInIndex last;

    private record KeysInIndex(int index, List<byte[]> keys) {}

    RecentRecord(int partition, long sequence, byte[] encoded) {
        this.partition = partition;
        this.sequence = sequence;
        this.encoded = encoded;
    }

    public int partition() {
        return partition;
    }

    public long sequence() {
        return sequence;
    }

    /** The storage keys of the entries that it changes in an index. */
    public List<byte[]> changedKeys(Index index) {
        KeysInIndex known = last;
        if (known == null || known.index() != index.id()) {
            ChangeRecord change = ChangeRecord.decode(sequence, encoded);
            known = new KeysInIndex(
                    index.id(),
                    IndexDifference.of(index, change.before(), change.after()).changedKeys());
            last = known;
        }
        return known.keys();
    }
}
