package io.partita.engine.partitions.load.job;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.RoutedStore;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of a database that backups and global tables work with.
 *
 * @param catalog with the hidden tables
 * @param routers makes a store over a catalog, which needs no closing
 * @param replicaSetIds all sets that are not retired, with every change that was made before the call
 */
public record EngineParts(
        CatalogSource catalog,
        CatalogChanges changes,
        ReplicaSets sets,
        Function<CatalogSource, RoutedStore> routers,
        Supplier<List<Integer>> replicaSetIds,
        int partitionsPerTable,
        BackupHost host) {

    /** Creates a table, which may be a hidden one. The caller has checked its definition. */
    public void create(TableDefinition definition, Instant created) {

        place(placement -> new CatalogCommand.CreateTable(definition, created, partitionsPerTable, placement, true));
    }

    /** Makes a change that places new partitions. Another attempt may succeed if a replica set has just begun to retire, or finds the work done. */
    void place(Function<Placement, CatalogCommand> change) {
        try {
            changes.make(change.apply(changes.placement()));
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_IN_USE
                    ? new StoreException(ErrorCode.UNAVAILABLE, String.valueOf(failure.getMessage()), failure)
                    : failure;
        }
    }
}
