package io.partita.engine.cluster.administration;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.cluster.move.MoveRate;
import io.partita.engine.cluster.move.MoveSource;
import io.partita.engine.cluster.move.OutgoingMoves;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.index.maintenance.IndexMaintenance;
import io.partita.engine.partitions.index.maintenance.IndexSource;
import io.partita.engine.partitions.lock.LockQueues;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.DemandMeter;
import io.partita.engine.partitions.replicaset.HeldViews;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replicaset.MarkedGroup;
import io.partita.engine.partitions.replicaset.OnlyMember;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.WriteOrder;
import io.partita.engine.partitions.replicaset.WritePauses;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.partitions.routing.FixedTables;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.transaction.Coordinator;
import io.partita.engine.partitions.transaction.Participants;
import io.partita.engine.storage.OrderedStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Replica sets of one replica each in one process, with the threads that they have there. The first keeps the catalog, and is the only
 * one with partitions if there is no other. Closes its stores.
 */
final class ThreadedCluster implements ReplicaSets, AutoCloseable {
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final IndexMaintenance.Bounds BOUNDS = new IndexMaintenance.Bounds(WAIT, 10_000, WAIT);

    private final List<OrderedStore> stores;
    private final Adoption adoption = new Adoption(this);
    private volatile List<Part> parts = List.of();

    ThreadedCluster(List<OrderedStore> stores) {
        this.stores = List.copyOf(stores);
        open();
    }

    /** What there is of one set until the next restart. */
    private record Part(
            Replica replica,
            SingleReplicaGroup group,
            ReplicaSet unhindered,
            IndexMaintenance maintenance,
            OutgoingMoves moves,
            DemandMeter meter,
            HeldViews views,
            List<ScheduledExecutorService> background) {

        ReplicaSet hindered(ReplicaSets all) {
            MarkedGroup marks = new MarkedGroup(group, new OnlyMember(), () -> 0);
            return new LocalReplicaSet(
                    marks,
                    () -> replica,
                    maintenance,
                    meter,
                    new Participants(all, other -> false),
                    views,
                    new WriteOrder(marks, (ranges, turn) -> WritePauses.Pause.NONE),
                    new LockQueues(System::nanoTime));
        }
    }

    private void open() {
        List<Part> opened = new ArrayList<>();
        for (OrderedStore store : stores) {
            int id = opened.size();
            Replica replica = Replica.open(store, id);
            SingleReplicaGroup group = new SingleReplicaGroup(replica, GroupLimits.DEFAULT);
            ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
            ScheduledExecutorService sending = Executors.newSingleThreadScheduledExecutor();
            IndexMaintenance maintenance = new IndexMaintenance(
                    new IndexSource(
                            id,
                            () -> replica,
                            replicaSetId -> parts.get(replicaSetId).unhindered()),
                    (table, index) -> onFilled(table, index, id),
                    background,
                    BOUNDS,
                    new IndexMaintenance.Waits(System::nanoTime, ReentrantLock::new));
            OutgoingMoves moves = new OutgoingMoves(
                    new MoveSource(
                            id,
                            () -> replica,
                            group::readBarrier,
                            replicaSetId -> parts.get(replicaSetId).unhindered()),
                    this::make,
                    sending,
                    System::nanoTime,
                    new MoveRate(MoveRate.DEFAULT, System::nanoTime));
            replica.onChanges(() -> {
                maintenance.wake();
                moves.wake();
            });
            opened.add(new Part(
                    replica,
                    group,
                    new LocalReplicaSet(group, () -> replica, IndexBacklog.IGNORED),
                    maintenance,
                    moves,
                    new DemandMeter(
                            System::nanoTime,
                            bound -> ThreadLocalRandom.current().nextInt(bound)),
                    new HeldViews(System::nanoTime, () -> {}),
                    List.of(background, sending)));
        }
        parts = List.copyOf(opened);
        parts.forEach(part -> {
            part.maintenance().resume();
            part.moves().resume();
        });
    }

    private void onFilled(Table table, Index index, int replicaSetId) {
        make(new CatalogCommand.RecordFilled(table.id(), index.id(), replicaSetId));
    }

    Replica replica(int replicaSetId) {
        return parts.get(replicaSetId).replica();
    }

    Catalog catalog() {
        return replica(0).catalog();
    }

    ItemStore router() {
        return FixedTables.store(
                new Followed(), this, true, new Coordinator(this, InstantSource.system(), new SecureRandom()));
    }

    /** While a partition changes hands its readers and writers wait. */
    private final class Followed implements CatalogSource {
        @Override
        public Catalog catalog() {
            return ThreadedCluster.this.catalog();
        }

        @Override
        public boolean follow(int attempts) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(attempts));
            return attempts < 100;
        }
    }

    /** How many sets there are. */
    int sets() {
        return stores.size();
    }

    Placement placement() {
        return stores.size() == 1 ? Placement.EMBEDDED : new Placement(List.of(1, 2));
    }

    void make(CatalogCommand change) {
        Catalog before = catalog();
        parts.get(0).group().apply(change);
        adoption.spread(before, catalog());
    }

    @Override
    public ReplicaSet set(int id) {
        return parts.get(id).hindered(this);
    }

    private boolean isMoving() {
        return catalog().tables().stream()
                .flatMap(table -> Stream.concat(
                        table.partitions().partitions().stream(),
                        table.globalIndexes().stream().flatMap(index -> index.partitions().partitions().stream())))
                .anyMatch(partition -> partition.relocation() != null);
    }

    /**
     * Returns when every partition is where it was to go, and every index is filled and has taken in everything. Nobody may be writing.
     */
    void settle() {
        await(() -> !isMoving());
        await(() -> catalog().tables().stream()
                .flatMap(table -> table.globalIndexes().stream())
                .allMatch(index -> index.status() == Status.ACTIVE));
        await(() -> parts.stream()
                .allMatch(part -> part.replica().changes().waiting().isEmpty()
                        && part.replica().estimates().isEmpty()));
    }

    static void await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(2)) {
                throw new AssertionError("it has not come to that");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /** As if the process had ended and begun again. Nobody may be writing. */
    void restart() {
        closeParts();
        open();
    }

    private void closeParts() {
        for (Part part : parts) {
            part.moves().close();
            part.maintenance().close();
            part.background().forEach(ScheduledExecutorService::shutdownNow);
        }
        await(() -> parts.stream()
                .flatMap(part -> part.background().stream())
                .allMatch(ScheduledExecutorService::isTerminated));
        parts.forEach(part -> part.group().close());
    }

    @Override
    public void close() {
        closeParts();
        stores.forEach(OrderedStore::close);
    }
}
