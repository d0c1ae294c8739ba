package io.partita.engine.api.stream;

import io.partita.engine.api.table.StreamView;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream with its shards, parents first.
 *
 * @param isEnabled false after it was switched off or its table was dropped; all shards are closed then
 * @param key the names of the partition key and of the sort key, if there is one
 */
public record StreamDescription(
        StreamId id, boolean isEnabled, StreamView view, Instant created, List<String> key, List<Shard> shards) {
    public StreamDescription {
        key = List.copyOf(key);
        shards = List.copyOf(shards);
    }

    /**
     * The changes of one range of hashes during some time.
     *
     * @param parentId the shard that has the earlier changes of its items; it may have expired
     * @param firstNumber below the sequence numbers of all its records
     * @param lastNumber at or above them; null while the shard is open
     */
    public record Shard(
            String id,
            @Nullable String parentId,
            String firstNumber,
            @Nullable String lastNumber) {
        public boolean isOpen() {
            return lastNumber == null;
        }
    }
}
