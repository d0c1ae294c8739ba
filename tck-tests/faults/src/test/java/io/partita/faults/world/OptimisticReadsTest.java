package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.partitions.catalog.Table;
import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.defect.BlindCheck;
import io.partita.faults.defect.Defect;
import io.partita.faults.defect.UnawaitedIndex;
import io.partita.faults.schedule.Scheduler;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What reads without a snapshot show, and which replica sets a read needs. */
@Tag("ci")
final class OptimisticReadsTest {
    private static final int MOST_SEEDS = 200;

    @Test
    void everyReadShowsAStateOfItsTime() {
        LongStream seeds = Seeds.orElse(LongStream.rangeClosed(1, Long.getLong("chain.seeds", 6)));
        LongSummaryStatistics reads =
                seeds.map(seed -> ChainWorld.live(seed, Defect.NONE)).summaryStatistics();

        System.out.println("Checked " + reads.getSum() + " optimistic reads in " + reads.getCount() + " clusters");
        assertThat(reads.getMin()).isGreaterThan(20);
    }

    @Test
    @Tag("extended")
    void aCrowdOfReadersSeesStatesOfItsTime() {
        Seeds.orElse(LongStream.rangeClosed(1, Long.getLong("chain.seeds", 2)))
                .forEach(seed -> assertThat(ChainWorld.live(seed, Defect.NONE, 8))
                        .as("seed " + seed)
                        .isGreaterThan(100));
    }

    @Test
    void aBlindCheckIsFound() {
        isFound(new BlindCheck(), 1);
    }

    @Test
    void anIndexThatCountsAsUpToDateTooEarlyIsFound() {
        isFound(new UnawaitedIndex(), 61);
    }

    /** @param firstSeed one that has found the defect; any other only takes longer */
    private static void isFound(Defect defect, long firstSeed) {
        AtomicLong last = new AtomicLong();
        assertThatThrownBy(() -> LongStream.range(firstSeed, firstSeed + MOST_SEEDS)
                        .forEach(seed -> {
                            last.set(seed);
                            ChainWorld.live(seed, defect);
                        }))
                .hasMessageContaining(ChainWorld.FINDING);
        System.out.println(defect.getClass().getSimpleName() + ": found with seed " + last);
    }

    @Test
    void readsNeedOnlyTheReplicaSetsThatTheyRead() {
        Scheduler.run(1, scheduler -> {
            WorldCluster cluster = LogLoadTest.withAccounts(scheduler, 6);
            List<Integer> founders = List.of(0, 1, 2);
            Site router = cluster.sites().get(0);
            Table table = new Asking<>(cluster, router, node -> {
                        IntStream.range(0, 30)
                                .forEach(list -> node.store()
                                        .write(ListItems.appending("list " + list, 1, WriteOptions.DEFAULT)));
                        return node.catalog().table(Schema.TABLE);
                    })
                    .answer();
            Set<Integer> surviving = cluster.sets().stream()
                    .filter(set ->
                            set.voters().stream().filter(founders::contains).count() >= 2)
                    .map(SimulatedSet::id)
                    .collect(Collectors.toSet());
            Map<Boolean, List<GetRequest>> bySurvival = IntStream.range(0, 30)
                    .mapToObj(list -> ListItems.getting("list " + list))
                    .collect(Collectors.partitioningBy(get -> surviving.contains(table.partitions()
                            .owner(table.items().keyOf(get.key()))
                            .replicaSetId())));

            cluster.sites().subList(3, 6).forEach(Site::kill);
            scheduler.pause(Duration.ofSeconds(3));

            new Asking<>(cluster, router, node -> {
                        ItemStore store = node.store();
                        Function<Snapshot, List<Item>> reading = state -> bySurvival.get(true).stream()
                                .map(get -> store.get(get.in(state)).item())
                                .toList();
                        assertThat(store.readOptimistically(reading))
                                .isNotEmpty()
                                .doesNotContainNull();

                        Snapshot ofAllTables = store.openSnapshot(new SnapshotRequest(null, Duration.ofMinutes(1)));
                        assertThat(reading.apply(ofAllTables)).doesNotContainNull();
                        assertThatThrownBy(() ->
                                        store.get(bySurvival.get(false).get(0).in(ofAllTables)))
                                .hasMessageContaining("its replica set was unavailable");
                        return true;
                    })
                    .answer();
        });
    }
}
