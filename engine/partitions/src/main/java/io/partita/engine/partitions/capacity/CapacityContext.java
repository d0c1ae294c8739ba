package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.TableControl;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The parts of a database that capacity works with.
 *
 * @param catalog without the hidden tables
 * @param clock dates changes; rates and alarms depend only on {@code nanoTime}
 * @param chance a number from 0 to below a bound, on any thread
 * @param nodes asks the nodes of the cluster how they are
 */
public record CapacityContext(
        CapacityOptions options,
        CatalogSource catalog,
        TableControl tables,
        CatalogChanges changes,
        ReplicaSets sets,
        InstantSource clock,
        LongSupplier nanoTime,
        IntUnaryOperator chance,
        Supplier<List<NodeReport>> nodes) {}
