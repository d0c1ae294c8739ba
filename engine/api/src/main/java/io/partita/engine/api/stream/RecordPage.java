package io.partita.engine.api.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some records of a shard, in order.
 *
 * @param next the iterator after them, or null at the end of a closed shard
 */
public record RecordPage(
        List<StreamRecord> records, @Nullable String next) {
    public RecordPage {
        records = List.copyOf(records);
    }
}
