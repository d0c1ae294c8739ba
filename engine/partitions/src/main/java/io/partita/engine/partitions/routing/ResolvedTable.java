package io.partita.engine.partitions.routing;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A table of one catalog in the only replica set, which needs no routing. */
record ResolvedTable(Tables tables, Catalog catalog, Table table, SetReads set) implements DirectTable {
    @Override
    public boolean isCurrent() {
        return tables.known().equals(catalog);
    }

    @Override
    public GetResponse get(PrimaryKey key, boolean consistent) {
        Item item = set.get(ItemReads.storageKey(table, key), true);
        return new GetResponse(item, ItemReads.consumed(item, consistent));
    }

    @Override
    public BatchGetResponse getEach(List<PrimaryKey> keys, boolean consistent) {
        List<byte[]> storageKeys = new ArrayList<>(keys.size());
        for (PrimaryKey key : keys) {
            storageKeys.add(ItemReads.storageKey(table, key));
        }
        return ItemReads.answer(keys, UnaryOperator.identity(), consistent, set.getEach(storageKeys, true));
    }
}
