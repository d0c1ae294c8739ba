package io.partita.engine.consensus.disk;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a log has appended last. JRaft forgets an entry when it is applied, but asks for its term at every
 * heartbeat, strong read and append. Each time it would read the whole entry and verify its checksum. Safe for one
 * writer and any number of readers.
 */
final class LatestEntries {
    private static final int KEPT = 4;

    private final AtomicReferenceArray<@Nullable LogEntry> entries = new AtomicReferenceArray<>(KEPT);

    /** A copy with its own position in the data. It has not left the heap since its checksum was computed or verified. */
    private static final class Copy extends LogEntry {
        Copy(LogEntry entry) {
            super(entry.getType());
            setId(entry.getId().copy());
            setData(entry.getData().duplicate());
            if (entry.hasChecksum()) {
                setChecksum(entry.getChecksum());
            }
        }

        @Override
        public boolean isCorrupted() {
            return false;
        }
    }

    /** Takes the place of any earlier entry with the same index. Only entries with commands are kept. */
    void add(LogEntry entry) {
        entries.set(
                slot(entry.getId().getIndex()), entry.getType() == EntryType.ENTRY_TYPE_DATA ? new Copy(entry) : null);
    }

    @Nullable
    LogEntry find(long index) {
        LogEntry entry = entries.get(slot(index));
        return entry != null && entry.getId().getIndex() == index ? new Copy(entry) : null;
    }

    private static int slot(long index) {
        return (int) (index % KEPT);
    }
}
