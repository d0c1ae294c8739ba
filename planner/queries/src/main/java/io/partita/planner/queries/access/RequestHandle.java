package io.partita.planner.queries.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table that is read by requests, which every store takes. */
record RequestHandle(
        ItemStore store, String table, @Nullable Snapshot state) implements TableHandle {
    @Override
    public GetResponse get(PrimaryKey key, Projection projection, boolean consistent) {
        return store.get(new GetRequest(table, key, projection, consistent, state));
    }

    @Override
    public BatchGetResponse getEach(List<PrimaryKey> keys, Projection projection, boolean consistent) {
        return store.batchGet(new BatchGetRequest(table, keys, projection, consistent, state));
    }
}
