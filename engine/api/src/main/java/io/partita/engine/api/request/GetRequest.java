package io.partita.engine.api.request;

import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.PrimaryKey;
import org.jspecify.annotations.Nullable;

/**
 * Reads one item by its primary key (GetItem).
 *
 * @param consistent whether the read must see every write acknowledged before it began
 * @param snapshot the state to read, or null for the current one
 */
public record GetRequest(
        String table,
        PrimaryKey key,
        Projection projection,
        boolean consistent,
        @Nullable Snapshot snapshot) {

    public GetRequest(String table, PrimaryKey key, Projection projection, boolean consistent) {
        this(table, key, projection, consistent, null);
    }

    public GetRequest in(@Nullable Snapshot newSnapshot) {
        return new GetRequest(table, key, projection, consistent, newSnapshot);
    }
}
