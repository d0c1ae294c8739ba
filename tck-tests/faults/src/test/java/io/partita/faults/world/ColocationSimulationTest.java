package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.PlacementOption;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.partitions.catalog.Locality;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.defect.Defect;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tables leave their replica set and gather again, with and without faults. */
@Tag("ci")
final class ColocationSimulationTest {
    private static final int WRITES_A_SECOND = 30;

    /** With it, those few writes have the units of a hot table. */
    private static final AttributeValue PAYLOAD = AttributeValue.of("x".repeat(8_000));

    @Test
    void historiesAndIndexesStayRightUnderFaults() {
        Map<String, Integer> events = new TreeMap<>();
        Seeds.several(Integer.getInteger("colocation.seeds", Level.pick(3, 60)))
                .forEach(seed -> World.live(seed, Defect.NONE, Focus.COLOCATION, seed % 2 == 0)
                        .trace()
                        .events()
                        .forEach((event, count) -> events.merge(event, count, Integer::sum)));

        System.out.println("Simulated clusters with colocated tables: " + events);
        if (!Seeds.isReplay()) {
            assertThat(events).containsKeys("spread table", "gathered table", "kill", "confirmed lock");
        }
    }

    @Test
    void withoutAFaultNoWriteFailsOrWaitsASecond() {
        Scheduler.run(Seeds.one(), scheduler -> {
            WorldCluster cluster = withTable(scheduler, 3);
            CompletableFuture<Boolean> moved = new CompletableFuture<>();
            scheduler.start(new Group("mover"), "mover", () -> {
                new TableMover(cluster, Schema.TABLE).use(2);
                moved.complete(true);
            });
            for (int number = 0; !moved.isDone(); number++) {
                long begun = scheduler.nanoTime();
                write(cluster, cluster.anySite(), number);
                assertThat(Duration.ofNanos(scheduler.nanoTime() - begun)).isLessThan(Duration.ofSeconds(1));
                scheduler.pause(Duration.ofMillis(10));
            }
            assertThat(scheduler.trace().events())
                    .containsEntry("spread table", 2)
                    .containsEntry("gathered table", 2);
        });
    }

    @Test
    void theLeaderFollowsItsClientsButNotEachChangeOfThem() {
        Scheduler.run(Seeds.one(), scheduler -> {
            WorldCluster cluster = withTable(scheduler, 3);
            SimulatedSet home = cluster.sets().get(table(cluster).locality().home());
            int wanted = (home.leader() + 1) % 3;
            IntStream.range(0, 35)
                    .forEach(second ->
                            writeForASecond(cluster, () -> cluster.sites().get(wanted)));
            for (int second = 0; second < 30; second++) {
                assertThat(home.leader()).as("second %d", second).isEqualTo(wanted);
                Site site = cluster.sites().get((wanted + second / 4) % 3);
                writeForASecond(cluster, () -> site);
            }
        });
    }

    @Test
    void aHeldRowKeepsItsLeaderAndMovesWithItsLock() {
        Scheduler.run(Seeds.one(), scheduler -> {
            WorldCluster cluster = withTable(scheduler, 3);
            SimulatedSet home = cluster.sets().get(table(cluster).locality().home());
            int leader = home.leader();
            ItemStore store = LockingClient.anyProcess(cluster);
            List<Lock> rows = IntStream.range(0, 8)
                    .mapToObj(i -> new Lock(Schema.TABLE, ListItems.key("held " + i), LockMode.FOR_NO_KEY_UPDATE))
                    .toList();
            List<Integer> homes = store.lock(new LockRequest(LockRequest.Step.TRY, "holder", rows, List.of()))
                    .homes();
            for (int second = 0; second < 50; second++) {
                if (second == 30) {
                    assertThat(home.leader()).isEqualTo(leader);
                    TableMover.place(store, Schema.TABLE, PlacementOption.SPREAD);
                }
                writeForASecond(cluster, () -> cluster.sites().get((leader + 1) % 3));
                store.lock(new LockRequest(LockRequest.Step.RENEW, "holder", List.of(), homes));
                assertThat(rows).noneMatch(row -> isFree(store, row));
            }
            assertThat(table(cluster).allReplicaSetIds()).hasSize(3);
            store.lock(new LockRequest(LockRequest.Step.END, "holder", List.of(), homes));
            assertThat(rows).allMatch(row -> isFree(store, row));
        });
    }

    @Test
    void aChangeOfLeaderTakesNoLockFromAShortTransaction() {
        Scheduler.run(Seeds.one(), scheduler -> {
            WorldCluster cluster = withTable(scheduler, 3);
            SimulatedSet home = cluster.sets().get(table(cluster).locality().home());
            int wanted = (home.leader() + 1) % 3;
            Site site = cluster.sites().get(wanted);
            for (int number = 0; number < 1_000 && home.leader() != wanted; number++) {
                String owner = "transaction " + number;
                while (lock(cluster, site, LockRequest.Step.TRY, owner) == 0) {
                    scheduler.pause(LockRequest.WAIT);
                }
                for (int i = 0; i < 5; i++) {
                    write(cluster, site, number);
                }
                assertThat(lock(cluster, site, LockRequest.Step.CHECK, owner))
                        .as(owner)
                        .isOne();
                assertThat(lock(cluster, site, LockRequest.Step.END, owner)).isZero();
            }
            assertThat(home.leader()).isEqualTo(wanted);
        });
    }

    /** Takes a step on one row, and returns how many locks the answer counts. */
    private static int lock(WorldCluster cluster, Site site, LockRequest.Step step, String owner) {
        List<Lock> row = step == LockRequest.Step.END
                ? List.of()
                : List.of(new Lock(Schema.TABLE, ListItems.key("held"), LockMode.FOR_NO_KEY_UPDATE));
        return new Asking<>(cluster, site, node -> node.store().lock(new LockRequest(step, owner, row, List.of())))
                .answer()
                .held();
    }

    private static boolean isFree(ItemStore store, Lock row) {
        return store.lock(new LockRequest(LockRequest.Step.TRY, "rival", List.of(row), List.of()))
                        .held()
                == 1;
    }

    /** A node's work is the entries that it applies. A machine is saturated if it has to apply every write. */
    @Test
    @Tag("extended")
    void theBusiestNodeDoesHalfAsMuchOfTheWorkAmongNine() {
        Scheduler.run(Seeds.one(), scheduler -> {
            WorldCluster cluster = withTable(scheduler, 9);
            IntStream.range(0, 14).forEach(period -> busiestShare(cluster));
            double ofThree = busiestShare(cluster);
            assertThat(table(cluster).locality().isColocated())
                    .as("while no other node has room")
                    .isTrue();

            cluster.sites().forEach(Site::start);
            IntStream.range(0, 30).forEach(period -> busiestShare(cluster));
            double ofNine = busiestShare(cluster);

            System.out.printf(
                    "The busiest node's share of the applied entries, with 3 and 9 nodes: %.2f, %.2f%n",
                    ofThree, ofNine);
            assertThat(table(cluster).locality().cause()).isEqualTo(Locality.Cause.LOAD);
            assertThat(ofNine)
                    .as(() -> cluster.state().sets() + ", "
                            + table(cluster).partitions().partitions().stream()
                                    .map(Partition::replicaSetId)
                                    .toList())
                    .isLessThanOrEqualTo(ofThree / 2);
        });
    }

    private static double busiestShare(WorldCluster cluster) {
        Map<Integer, Long> before =
                cluster.sets().stream().collect(Collectors.toMap(SimulatedSet::id, SimulatedSet::entries));
        IntStream.range(0, 10).forEach(second -> writeForASecond(cluster, cluster::anySite));
        double[] work = new double[cluster.sites().size()];
        cluster.sets()
                .forEach(set ->
                        set.voters().forEach(site -> work[site] += set.entries() - before.getOrDefault(set.id(), 0L)));
        IntStream.range(0, work.length)
                .forEach(site -> cluster.sites().get(site).beBusy(Math.min(1, work[site] / (10 * WRITES_A_SECOND))));
        DoubleSummaryStatistics all = Arrays.stream(work).summaryStatistics();
        return all.getMax() / all.getSum();
    }

    /** Three of the sites run. */
    private static WorldCluster withTable(Scheduler scheduler, int sites) {
        WorldCluster cluster = new WorldCluster(scheduler, Defect.NONE, sites, 3, NodeOptions.of(WorldCluster.NAME));
        scheduler.pause(Duration.ofSeconds(30));
        new Asking<>(cluster, cluster.anySite(), node -> node.store().createTable(TableMover.ofSql(Schema.ordered())))
                .answer();
        scheduler.pause(Duration.ofSeconds(1));
        return cluster;
    }

    private static Table table(WorldCluster cluster) {
        return cluster.sites().get(0).node().catalog().table(Schema.TABLE);
    }

    private static void writeForASecond(WorldCluster cluster, Supplier<Site> sites) {
        Scheduler scheduler = cluster.network().scheduler();
        long begun = scheduler.nanoTime();
        for (int i = 0; i < WRITES_A_SECOND; i++) {
            try {
                write(cluster, sites.get(), scheduler.random().nextInt(1_000_000));
            } catch (StoreException ofAHandover) {
                assertThat(ofAHandover.code()).isIn(ErrorCode.UNAVAILABLE, ErrorCode.UNKNOWN_OUTCOME);
            }
        }
        scheduler.pause(Duration.ofNanos(Math.max(0, begun + 1_000_000_000L - scheduler.nanoTime())));
    }

    private static void write(WorldCluster cluster, Site site, int number) {
        Map<String, AttributeValue> row = new TreeMap<>(
                Schema.item(new ItemKey("row " + number % 200, 0), "value " + number, "group " + number % 97)
                        .attributes());
        row.put("payload", PAYLOAD);
        new Asking<>(
                        cluster,
                        site,
                        node -> node.store()
                                .write(new WriteRequest.Put(Schema.TABLE, Item.of(row), WriteOptions.DEFAULT)))
                .answer();
    }
}
