package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.routing.RoutedStore;
import io.partita.engine.partitions.routing.TableControl;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.transaction.Coordinator;
import io.partita.faults.schedule.Scheduler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;

/** The ways to read one state: those of the product, and rivals that are made of its parts. */
enum ReadDesign {
    OPTIMISTIC,
    MARKS,
    /** The router stalls now and then while it sends its marks. */
    SLOW_MARKS,
    /** The same with a planted defect: no mark counts as overtaken. */
    UNCHECKED_MARKS,
    /** The last resort of the product, for every snapshot. */
    PAUSES,
    /** The same, but each request has a state of its own, which covers only the keys of a batch. */
    PAUSES_OF_KEYS,
    COMMIT_TIME;

    private static final SnapshotRequest TABLE =
            new SnapshotRequest(Map.of(Schema.TABLE, Set.of(Schema.BY_GROUP)), Duration.ofMinutes(1));

    /** Returns nothing if writes keep overtaking an optimistic read. */
    <T> Optional<T> read(NodeProcess node, Scheduler scheduler, BiFunction<ItemStore, Snapshot, T> reading) {
        ItemStore store = this == OPTIMISTIC || this == MARKS ? node.store() : rival(node, scheduler);
        if (this == OPTIMISTIC) {
            return Optional.ofNullable(store.readOptimistically(state -> reading.apply(store, state)));
        } else if (this == PAUSES_OF_KEYS) {
            return Optional.of(reading.apply(store, Snapshot.OF_REQUEST));
        }
        Snapshot snapshot = store.openSnapshot(TABLE);
        try {
            return Optional.of(reading.apply(store, snapshot));
        } finally {
            store.release(snapshot);
        }
    }

    private ItemStore rival(NodeProcess node, Scheduler scheduler) {
        Random random = scheduler.random();
        Catalog known = node.catalog();
        CatalogSource catalog = () -> known;
        Set<Long> refused = new HashSet<>();
        ReplicaSets sets = id -> withOwnSteps(node.replicaSets().set(id), scheduler, refused);
        InstantSource date = () -> Instant.EPOCH;
        return new RoutedStore(
                catalog,
                sets,
                false,
                new Coordinator(sets, date, random, node::state),
                new TableControl(catalog, null, sets, date, 1),
                random::nextLong);
    }

    private ReplicaSet withOwnSteps(ReplicaSet set, Scheduler scheduler, Set<Long> refused) {
        return (ReplicaSet) Proxy.newProxyInstance(
                ReplicaSet.class.getClassLoader(),
                new Class<?>[] {ReplicaSet.class},
                (proxy, method, arguments) -> arguments[0] instanceof ViewStep step
                        ? step(set, step, scheduler, refused)
                        : this == PAUSES_OF_KEYS && method.getName().equals("check")
                                ? Pending.of(false)
                                : method.invoke(set, arguments));
    }

    /** @param refused the views that a design without marks has kept from the replica sets, as if writes had overtaken them */
    private Pending<Long> step(ReplicaSet set, ViewStep step, Scheduler scheduler, Set<Long> refused) {
        if (this != SLOW_MARKS
                && this != UNCHECKED_MARKS
                && step instanceof ViewStep.Open open
                && open.turn() == null) {
            refused.add(open.id());
            return Pending.failed(new StoreException(ErrorCode.TRANSACTION_CONFLICT, "The design has no marks"));
        } else if (step instanceof ViewStep.Release release && refused.contains(release.id())) {
            return Pending.of(0L);
        } else if (this == COMMIT_TIME && step instanceof ViewStep.Open open) {
            return set.step(new ViewStep.Open(
                    open.id(), open.turn(), open.ranges(), ViewStep.Basis.COMMIT_TIME, open.maxAge(), open.lease()));
        } else if (step instanceof ViewStep.Mark && scheduler.random().nextInt(3) == 0) {
            scheduler.pause(Duration.ofMillis(scheduler.random().nextInt(40)));
        }
        return this == UNCHECKED_MARKS ? set.step(step).map(Math::abs) : set.step(step);
    }
}
