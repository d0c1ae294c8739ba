package io.partita.engine.partitions.capacity;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.lock.LockQueues;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.replicaset.Decisions;
import io.partita.engine.partitions.replicaset.DemandMeter;
import io.partita.engine.partitions.replicaset.HeldViews;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.partitions.routing.RoutedStore;
import io.partita.engine.partitions.routing.TableControl;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.transaction.Coordinator;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeyEncoding;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Some nodes that throttle the same tables, in virtual time. They exchange their reports as the nodes of a cluster do. */
final class CapacityBench implements AutoCloseable {
    static final String TABLE = "table";
    static final Duration ROUND = Duration.ofMillis(200);

    final List<ItemStore> nodes = new ArrayList<>();
    int leader;
    Instant date = Instant.parse("2026-05-17T00:00:00Z");

    private final OrderedStore ordered = OrderedStores.inMemory();
    private final Replica replica = Replica.open(ordered, 0);
    private final SingleReplicaGroup group = new SingleReplicaGroup(replica, GroupLimits.DEFAULT, Runnable::run);
    private final List<CapacityService> services = new ArrayList<>();
    private long nanos;

    CapacityBench(int count, CapacityOptions options) {
        IntUnaryOperator chance = new Random(1)::nextInt;
        ReplicaSet set = new LocalReplicaSet(
                group,
                () -> replica,
                IndexBacklog.IGNORED,
                new DemandMeter(() -> nanos, chance),
                Decisions.NONE,
                new HeldViews(() -> 0, () -> {}),
                null,
                new LockQueues(() -> nanos));
        CatalogChanges changes = new CatalogChanges() {
            @Override
            public void make(CatalogCommand change) {
                group.apply(change);
            }

            @Override
            public void awaitFilled(String table, String index) {}

            @Override
            public Placement placement() {
                return Placement.EMBEDDED;
            }
        };
        TableControl tables = new TableControl(replica::catalog, changes, id -> set, () -> date, 4);
        Coordinator coordinator =
                Coordinator.embedded(set, LedgerState.read(ordered), () -> date, new AtomicLong()::incrementAndGet);
        RoutedStore store = new RoutedStore(replica::catalog, id -> set, false, coordinator, tables, () -> 1);
        for (int i = 0; i < count; i++) {
            services.add(new CapacityService(
                    new CapacityContext(
                            options,
                            replica::catalog,
                            tables,
                            changes,
                            id -> set,
                            () -> date,
                            () -> nanos,
                            chance,
                            List::of),
                    () -> {}));
            nodes.add(new CapacityStore(store, services.get(i)));
        }
    }

    ItemStore store() {
        return nodes.get(0);
    }

    static CapacityChange units(long read, long write) {
        return CapacityChange.of(Dimension.TABLE, new UnitRates(read, write), UnitRates.NONE, UnitRates.NONE)
                .withBilling(true);
    }

    void create(CapacityChange capacity, IndexDefinition... indexes) {
        TableDefinition table = TableDefinition.of(TABLE, Samples.PK).withIndexes(List.of(indexes));
        store().createTable(table.withSettings(CapacityRules.initial(table, capacity)));
    }

    void change(CapacityChange change) {
        store().updateTable(new TableUpdate.ChangeCapacity(TABLE, change));
    }

    TableSettings settings() {
        return store().definition(TABLE).settings();
    }

    Catalog catalog() {
        return replica.catalog();
    }

    PartitionMap partitions() {
        return Objects.requireNonNull(replica.catalog().table(TABLE)).partitions();
    }

    /** Some keys of the partition at a position. */
    List<String> keysIn(int position, int count) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "k" + i)
                .filter(key ->
                        partitions().position(KeyPosition.of(KeyEncoding.hash(AttributeValue.of(key)))) == position)
                .limit(count)
                .toList();
    }

    static WriteRequest put(String key) {
        return new WriteRequest.Put(TABLE, item("pk", key), WriteOptions.DEFAULT);
    }

    /** Null if the request is admitted. */
    static @Nullable Throttling refusal(Runnable request) {
        try {
            request.run();
            return null;
        } catch (StoreException failure) {
            return Objects.requireNonNull(failure.throttling(), failure::getMessage);
        }
    }

    /** Offers writes of one unit to a node, and returns how many it has admitted. */
    int write(int node, int count, IntFunction<String> keys) {
        return (int) IntStream.range(0, count)
                .filter(i -> refusal(() -> nodes.get(node).write(put(keys.apply(i)))) == null)
                .count();
    }

    void read(int node, String partitionKey) {
        Throttling unused =
                refusal(() -> nodes.get(node).get(new GetRequest(TABLE, key(partitionKey), Projection.ALL, true)));
    }

    /** Lets time pass in steps, and makes some requests before each. */
    void run(Duration time, Duration step, Runnable requests) {
        for (long end = nanos + time.toNanos(); nanos < end; ) {
            requests.run();
            long before = nanos;
            nanos += step.toNanos();
            date = date.plus(step);
            if (nanos / ROUND.toNanos() > before / ROUND.toNanos()) {
                exchange();
            }
            if (nanos / 2_000_000_000L > before / 2_000_000_000L) {
                services.get(leader).adapt();
            }
        }
    }

    void idle(Duration time) {
        run(time, Duration.ofSeconds(1), () -> {});
    }

    private void exchange() {
        for (CapacityService sender : services) {
            byte[] report = sender.endRound();
            services.stream()
                    .filter(other -> report.length > 0 && !other.equals(sender))
                    .forEach(other -> other.add(report));
        }
    }

    @Override
    public void close() {
        group.close();
    }
}
