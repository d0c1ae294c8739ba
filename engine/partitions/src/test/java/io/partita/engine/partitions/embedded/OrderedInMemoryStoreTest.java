package io.partita.engine.partitions.embedded;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.ItemStoreContract;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import java.util.Arrays;

/** The contract on tables and global indexes that are ordered, which a caller without ranges must not notice. */
class OrderedInMemoryStoreTest extends ItemStoreContract {
    @Override
    protected ItemStore open() {
        return EmbeddedItemStoreProvider.open(new StoreLocation.Memory(), EmbeddedOptions.DEFAULT);
    }

    @Override
    public String table(KeySchema key, IndexDefinition... indexes) {
        return super.table(
                key.inOrder(),
                Arrays.stream(indexes)
                        .map(index -> index.isGlobal()
                                ? new IndexDefinition(
                                        index.name(), index.scope(), index.key().inOrder(), index.projection())
                                : index)
                        .toArray(IndexDefinition[]::new));
    }
}
