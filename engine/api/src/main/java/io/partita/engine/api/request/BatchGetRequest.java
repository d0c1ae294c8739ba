package io.partita.engine.api.request;

import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.PrimaryKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads up to 100 items of one table by their primary keys (BatchGetItem).
 *
 * @param keys distinct; one named twice is a validation error
 * @param snapshot the state to read, or null for the current one
 */
public record BatchGetRequest(
        String table,
        List<PrimaryKey> keys,
        Projection projection,
        boolean consistent,
        @Nullable Snapshot snapshot) {
    /** The most keys of one request. */
    public static final int MAX_KEYS = 100;

    public BatchGetRequest {
        keys = List.copyOf(keys);
    }

    public BatchGetRequest(String table, List<PrimaryKey> keys, Projection projection, boolean consistent) {
        this(table, keys, projection, consistent, null);
    }

    public BatchGetRequest in(@Nullable Snapshot newSnapshot) {
        return new BatchGetRequest(table, keys, projection, consistent, newSnapshot);
    }
}
