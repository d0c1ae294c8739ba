package io.partita.engine.partitions.routing;

import io.partita.engine.api.ItemStore;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.transaction.Coordinator;
import java.security.SecureRandom;
import java.time.InstantSource;

/** For tests that write their catalog themselves. */
public final class FixedTables implements CatalogChanges {
    private FixedTables() {}

    /** A store that reads and writes items, and changes no table. */
    public static ItemStore store(
            CatalogSource catalog, ReplicaSets sets, boolean freshIndexes, Coordinator coordinator) {
        TableControl tables = new TableControl(catalog, new FixedTables(), sets, InstantSource.system(), 1);
        return new RoutedStore(catalog, sets, freshIndexes, coordinator, tables, new SecureRandom()::nextLong);
    }

    @Override
    public void make(CatalogCommand change) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void awaitFilled(String table, String index) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Placement placement() {
        throw new UnsupportedOperationException();
    }
}
