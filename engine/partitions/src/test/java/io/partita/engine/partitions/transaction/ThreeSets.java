package io.partita.engine.partitions.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.lock.LockQueues;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.older.LedgerRecovery;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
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
import io.partita.engine.partitions.replication.StampingGroup;
import io.partita.engine.partitions.routing.FixedTables;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A table in the replica sets 1 and 2, beside the metadata set. Everything runs in the caller's thread, by clocks that the test sets. */
final class ThreeSets {

    static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    final List<Replica> replicas = new ArrayList<>();
    final List<ReplicaSet> sets = new ArrayList<>();
    final AtomicLong nanos = new AtomicLong();
    final Table table;

    /** The reading of each leader's clock; 0 for no stamps. */
    final long[] clocks = new long[3];

    /** The pauses that have not been closed. */
    final Set<Object> pauses = new HashSet<>();

    private final List<HeldViews> views = new ArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    private final LedgerRecovery recovery;
    private final Timekeepers timekeepers;
    private final ShareRecovery shareRecovery;

    ThreeSets() {
        this(OrderedStores::inMemory);
    }

    ThreeSets(Supplier<OrderedStore> stores) {
        Participants participants = new Participants(sets::get, other -> false);
        for (int id = 0; id < 3; id++) {
            int own = id;
            Replica replica = Replica.open(stores.get(), id);
            replicas.add(replica);
            views.add(new HeldViews(nanos::get, () -> {}));
            LongSupplier clock = () -> clocks[own];
            MarkedGroup group = new MarkedGroup(
                    new StampingGroup(new SingleReplicaGroup(replica, GroupLimits.DEFAULT), clock),
                    new OnlyMember(),
                    clock);
            sets.add(new LocalReplicaSet(
                    group,
                    () -> replica,
                    IndexBacklog.IGNORED,
                    null,
                    participants,
                    views.get(id),
                    new WriteOrder(group, (ranges, turn) -> pause()),
                    new LockQueues(() -> 0)));
        }
        List<IndexDefinition> indexes = List.of(
                Samples.local("local", "n", AttributeType.N, IndexProjection.ALL),
                Samples.global("global", "g", IndexProjection.ALL));
        TableDefinition definition = new TableDefinition("table", Samples.PK_SK, List.of(), indexes, Map.of());
        apply(0, new CatalogCommand.CreateTable(definition, NOW, 2, new Placement(List.of(1, 2))));
        table = Objects.requireNonNull(replicas.get(0).catalog().table("table"));
        apply(1, new CatalogCommand.AdoptTable(table));
        apply(2, new CatalogCommand.AdoptTable(table));
        timekeepers = new Timekeepers(sets::get, nanos::get);
        recovery = new LedgerRecovery(sets::get, replicas.get(0)::catalog, nanos::get);
        shareRecovery = new ShareRecovery(participants, nanos::get);
    }

    /** Holds no write back, as after a change of leaders. Views have to be right all the same. */
    private WritePauses.Pause pause() {
        Object pause = new Object();
        pauses.add(pause);
        return new WritePauses.Pause() {
            @Override
            public void await() {}

            @Override
            public void close() {
                pauses.remove(pause);
            }
        };
    }

    void apply(int replicaSetId, Command command) {
        sets.get(replicaSetId).propose(List.of(command)).get(0).get();
    }

    Partition partition(String key) {
        return table.partitions().owner(table.items().keyOf(Samples.key(key, 0)));
    }

    String keyIn(int replicaSetId) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "key " + i)
                .filter(key -> partition(key).replicaSetId() == replicaSetId)
                .findFirst()
                .orElseThrow();
    }

    static WriteRequest increment(String key) {
        return increment(key, 0);
    }

    static WriteRequest increment(String key, int sort) {
        Update update = new Update(List.of(new Update.Add(Samples.path("n"), Samples.value(1))));
        return new WriteRequest.UpdateItem("table", Samples.key(key, sort), update, WriteOptions.DEFAULT);
    }

    /** A router whose coordinator reaches the sets in its own way. */
    ItemStore router(ReplicaSets coordinated, Instant date, ClusterState state) {
        return FixedTables.store(
                replicas.get(0)::catalog,
                sets::get,
                false,
                new Coordinator(coordinated, () -> date, numbers::incrementAndGet, () -> state));
    }

    /** The replica sets, where something happens before one of the requests to them. */
    ReplicaSets interrupted(int step, Runnable event) {
        AtomicInteger steps = new AtomicInteger();
        return id -> {
            if (steps.getAndIncrement() == step) {
                event.run();
            }
            return sets.get(id);
        };
    }

    /** Lets the nodes do their duties for some time. */
    void pass(Duration time) {
        for (long second = 0; second <= time.toSeconds(); second++) {
            timekeepers.step(replicas);
            recovery.step(replicas);
            shareRecovery.step(replicas);
            views.forEach(HeldViews::expire);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        }
    }

    int views() {
        return views.stream().mapToInt(HeldViews::count).sum();
    }

    List<ChangeRecord> changes(String key) {
        Partition partition = partition(key);
        ChangeLog log = replicas.get(partition.replicaSetId()).changes();
        return log.read(partition.id(), 0, log.last(partition.id()), 10, 10_000);
    }
}
