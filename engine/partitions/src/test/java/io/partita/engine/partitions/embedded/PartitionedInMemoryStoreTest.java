package io.partita.engine.partitions.embedded;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.ItemStoreContract;
import org.junit.jupiter.api.Tag;

/** The contract, in memory, with tables in five pieces. */
@Tag("extended")
final class PartitionedInMemoryStoreTest extends ItemStoreContract {
    @Override
    protected ItemStore open() {
        return EmbeddedItemStoreProvider.open(
                new StoreLocation.Memory(), EmbeddedOptions.DEFAULT.withPartitionsPerTable(5));
    }
}
