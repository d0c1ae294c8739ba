package io.partita.planner.queries.access;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One table as the executor reads it by key. One side sends requests, and the other calls the engine in this process. Both give the same items, units and failures. */
public interface TableHandle {
    /** Opens a table for the reads at hand, in a snapshot or, with null, as it is now. */
    static TableHandle open(ItemStore store, String table, @Nullable Snapshot state) {
        RequestHandle requests = new RequestHandle(store, table, state);
        DirectTable direct = state == null || state.equals(Snapshot.OF_REQUEST) ? store.direct(table) : null;
        return direct == null ? requests : new EngineHandle(direct, requests);
    }

    /** Reads an item. The paths of the projection must not overlap. */
    GetResponse get(PrimaryKey key, Projection projection, boolean consistent);

    /** Reads the items of 1 to 100 distinct keys, in their order. The caller asks again for those that stay unprocessed. */
    BatchGetResponse getEach(List<PrimaryKey> keys, Projection projection, boolean consistent);
}
