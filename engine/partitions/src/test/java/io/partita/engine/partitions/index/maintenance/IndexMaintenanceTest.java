package io.partita.engine.partitions.index.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand.TrimChanges;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IndexMaintenanceTest {
    private static final TableDefinition DEFINITION = TableDefinition.of("table", Samples.PK)
            .withIndexes(List.of(Samples.global("global", "g", IndexProjection.ALL)));

    private final Replica replica = Replica.open(OrderedStores.inMemory(), 0);

    private void apply(Command command) {
        long index = replica.appliedIndex() + 1;
        Result unused = replica.stage(index, command);
        replica.commit(index, false);
    }

    /** Whoever leads a set knows that there were changes, but not who has taken them in. */
    @Test
    void nobodyWaitsForChangesThatAnotherProcessHasTakenIn() {
        apply(new CatalogCommand.CreateTable(DEFINITION, Instant.EPOCH, 1, Placement.EMBEDDED));
        Table table = Objects.requireNonNull(replica.catalog().table("table"));
        Item item = Samples.item("pk", "a", "g", "x");
        byte[] key = Objects.requireNonNull(table.items().keyOf(item));
        apply(new ItemCommand.PutItem(key, ItemEncoding.decode(ItemEncoding.encode(item)), null, false));
        int source = table.partitions().partitions().get(0).id();
        apply(new TrimChanges(source, List.of(replica.changes().last(source))));

        LocalReplicaSet set = new LocalReplicaSet(
                new SingleReplicaGroup(replica, GroupLimits.DEFAULT), () -> replica, IndexBacklog.IGNORED);
        withMaintenance(
                set,
                maintenance ->
                        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> maintenance.beforeRead(table.id())));
    }

    /** A former leader sends its steps to the new one, and applies them only later. */
    @Test
    void theRightHalfOfASplitHasNotCaughtUpWhileItIsHeldBack() {
        Replica leader = Replica.open(OrderedStores.inMemory(), 0);
        SingleReplicaGroup log = new SingleReplicaGroup(leader, GroupLimits.DEFAULT);
        Consumer<Command> onBoth = command -> {
            apply(command);
            log.apply(command);
        };
        onBoth.accept(new CatalogCommand.CreateTable(DEFINITION, Instant.EPOCH, 1, Placement.EMBEDDED));
        Table table = Objects.requireNonNull(replica.catalog().table("table"));
        byte[] key = Objects.requireNonNull(table.items().keyOf(Samples.item("pk", "a")));
        onBoth.accept(new ItemCommand.PutItem(key, Samples.item("pk", "a", "g", "before"), null, false));
        onBoth.accept(new CatalogCommand.SplitPartition(
                table.id(), table.partitions().owner(key).id(), table.items().positionOf(key), table.version()));
        onBoth.accept(new ItemCommand.PutItem(key, Samples.item("pk", "a", "g", "after"), null, false));

        LocalReplicaSet set = new LocalReplicaSet(log, () -> leader, IndexBacklog.IGNORED);
        withMaintenance(
                set, maintenance -> assertThat(maintenance.catchUp(table.id())).isFalse());
    }

    /** The last request removes the records that the earlier ones have taken in. */
    @ParameterizedTest
    @CsvSource({"1, 200, 1, 2", "32, 200, 1, 2", "32, 1000, 1, 4", "32, 15, 100000, 3"})
    void partitionsShareTheirRequestsUpToABound(int partitions, int items, int bytes, int expectedRequests)
            throws InterruptedException {
        apply(new CatalogCommand.CreateTable(DEFINITION, Instant.EPOCH, partitions, Placement.EMBEDDED));
        Table table = Objects.requireNonNull(replica.catalog().table("table"));
        List<Item> written = IntStream.range(0, items)
                .mapToObj(i -> Samples.item("pk", "key" + i, "g", "value" + i, "text", "x".repeat(bytes)))
                .toList();
        written.forEach(item -> apply(
                new ItemCommand.PutItem(Objects.requireNonNull(table.items().keyOf(item)), item, null, false)));

        LocalReplicaSet set = new LocalReplicaSet(
                new SingleReplicaGroup(replica, GroupLimits.DEFAULT), () -> replica, IndexBacklog.IGNORED);
        AtomicInteger requests = new AtomicInteger();
        ReplicaSets counting = id -> {
            requests.incrementAndGet();
            return set;
        };
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try (IndexMaintenance maintenance = maintenance(counting, executor)) {
            maintenance.resume();
            // The work that is already scheduled still runs.
            executor.shutdown();
            assertThat(executor.awaitTermination(10, TimeUnit.MINUTES)).isTrue();
        }

        Keyspace index = table.globalIndexes().get(0).keyspace();
        assertThat(written).allMatch(item -> item.equals(set.get(Objects.requireNonNull(index.keyOf(item)), false)));
        assertThat(replica.changes().waiting()).isEmpty();
        assertThat(requests).hasValue(expectedRequests);
    }

    /** The first round leaves the record in the log until the second one removes it, so it ends as a round among steady writes does. */
    @ParameterizedTest
    @CsvSource({"0, 2", "5, 20", "60, 100"})
    void roundsKeepApartByTheirDuration(int roundMillis, int delayMillis) {
        apply(new CatalogCommand.CreateTable(DEFINITION, Instant.EPOCH, 1, Placement.EMBEDDED));
        Table table = Objects.requireNonNull(replica.catalog().table("table"));
        Item item = Samples.item("pk", "a", "g", "x");
        apply(new ItemCommand.PutItem(Objects.requireNonNull(table.items().keyOf(item)), item, null, false));
        LocalReplicaSet set = new LocalReplicaSet(
                new SingleReplicaGroup(replica, GroupLimits.DEFAULT), () -> replica, IndexBacklog.IGNORED);
        AtomicLong nanos = new AtomicLong();
        ReplicaSets slow = id -> {
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(roundMillis));
            return set;
        };
        List<Long> delays = new ArrayList<>();
        Queue<Runnable> rounds = new ArrayDeque<>();
        ScheduledExecutorService byHand = new ScheduledThreadPoolExecutor(0) {
            @Override
            public ScheduledFuture<?> schedule(Runnable round, long delay, TimeUnit unit) {
                delays.add(unit.toMillis(delay));
                rounds.add(round);
                return super.schedule(() -> {}, 0, unit);
            }
        };
        try (IndexMaintenance maintenance = new IndexMaintenance(
                new IndexSource(0, () -> replica, slow),
                (filled, index) -> {},
                byHand,
                new IndexMaintenance.Bounds(Duration.ofHours(1), 1_000, Duration.ofHours(1)),
                new IndexMaintenance.Waits(nanos::get, ReentrantLock::new))) {
            maintenance.resume();
            while (!rounds.isEmpty()) {
                rounds.remove().run();
            }
            maintenance.wake();
        } finally {
            byHand.shutdownNow();
        }
        assertThat(replica.changes().waiting()).isEmpty();
        assertThat(delays).containsExactly(2L, (long) delayMillis, 2L);
    }

    private IndexMaintenance maintenance(ReplicaSets sets, ScheduledExecutorService executor) {
        return new IndexMaintenance(
                new IndexSource(0, () -> replica, sets),
                (filled, index) -> {},
                executor,
                new IndexMaintenance.Bounds(Duration.ofHours(1), 1, Duration.ofHours(1)),
                new IndexMaintenance.Waits(() -> 0, ReentrantLock::new));
    }

    private void withMaintenance(LocalReplicaSet set, Consumer<IndexMaintenance> use) {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try (IndexMaintenance maintenance = maintenance(id -> set, executor)) {
            use.accept(maintenance);
        } finally {
            executor.shutdownNow();
        }
    }
}
