package io.partita.engine.partitions.backup;

import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.CatalogChanges;
import io.partita.engine.partitions.routing.CatalogSource;
import io.partita.engine.partitions.routing.RoutedStore;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of a database that backups work with.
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
        BackupHost host) {}
