package io.partita.engine.partitions.partition.views;

import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change record among the {@link RecentChanges}, with the keys of the index entries that it changes once a check has asked for them. */
public final class RecentRecord {
    private final int partition;
    private final long sequence;
    private final byte[] encoded;
    private volatile @Nullable KeysInIndexes kept;

    private record KeysInIndexes(Table table, List<byte[]> keys) {}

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

    List<byte[]> decodeKeys(Table table) {
        ChangeRecord change = ChangeRecord.decode(sequence, encoded);
        return table.globalIndexes().stream()
                .flatMap(index -> IndexDifference.of(index, change.before(), change.after()).changedKeys().stream())
                .toList();
    }

    /** The keys that are kept for this version of the table, or null. Another version may have other indexes. */
    @Nullable
    List<byte[]> keptKeys(Table table) {
        KeysInIndexes known = kept;
        return known != null && known.table() == table ? known.keys() : null;
    }

    void keep(Table table, List<byte[]> keys) {
        kept = new KeysInIndexes(table, keys);
    }

    /** About how much memory the kept keys take. */
    long keptBytes() {
        KeysInIndexes known = kept;
        return known == null
                ? 0
                : RecentChanges.BYTES_OF_AN_OBJECT
                        + known.keys().stream().mapToLong(RecentChanges::weight).sum();
    }
}
