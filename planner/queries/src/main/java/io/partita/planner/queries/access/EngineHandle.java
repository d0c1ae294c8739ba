package io.partita.planner.queries.access;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetResponse;
import java.util.ArrayList;
import java.util.List;

/** A table of the engine in this process. A read that fails is repeated as a request, which follows a replaced table and words the failure. */
record EngineHandle(DirectTable table, RequestHandle requests) implements TableHandle {
    @Override
    public GetResponse get(PrimaryKey key, Projection projection, boolean consistent) {
        try {
            GetResponse whole = table.get(key, consistent);
            Item item = whole.item();
            return item == null || projection.isAll()
                    ? whole
                    : new GetResponse(projection.apply(item), whole.consumed());
        } catch (StoreException failure) {
            return requests.get(key, projection, consistent);
        }
    }

    @Override
    public BatchGetResponse getEach(List<PrimaryKey> keys, Projection projection, boolean consistent) {
        try {
            BatchGetResponse whole = table.getEach(keys, consistent);
            List<Item> items = new ArrayList<>(whole.items());
            items.replaceAll(projection.prepared());
            return new BatchGetResponse(items, whole.unprocessed(), whole.consumed());
        } catch (StoreException failure) {
            return requests.getEach(keys, projection, consistent);
        }
    }
}
