package io.partita.engine.partitions.archive;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import org.jspecify.annotations.Nullable;

/** Walks over versions of items. It starts before the first. For one thread. */
public interface VersionCursor extends AutoCloseable {
    /**
     * An item after a write.
     *
     * @param key has the order of the table's scans
     * @param bytes none if the item was deleted
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Version(byte[] key, long time, byte[] bytes) {
        public @Nullable Item item() {
            return bytes.length == 0 ? null : ItemEncoding.decode(bytes);
        }
    }

    /** The next version, or null at the end. */
    @Nullable
    Version next();

    @Override
    default void close() {}
}
