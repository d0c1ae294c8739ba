package io.partita.engine.cluster.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.Work;
import io.partita.engine.partitions.replicaset.PartitionLoad;
import io.partita.engine.partitions.replicaset.PartitionLoad.Demand;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RebalanceTest {
    private static final Duration LOOK = Duration.ofSeconds(5);
    private static final int LOOKS = 40;
    private static final int MOST_MOVES = 500;

    private long now;
    private KnownLoads loads = new KnownLoads(() -> now);

    private static ClusterState sets(int count) {
        ClusterState state = ClusterState.EMPTY;
        for (int replicaSetId = 0; replicaSetId <= count; replicaSetId++) {
            state = state.withSet(replicaSetId, List.of("a", "b", "c"), ReplicaSetMembers.State.ACTIVE);
        }
        return state;
    }

    private static Catalog table(Catalog catalog, String name, Integer... sets) {
        return catalog.withTable(
                TableDefinition.of(name, Samples.PK), Instant.EPOCH, sets.length, new Placement(List.of(sets)));
    }

    /** What each partition is asked for and holds goes with its hashes. */
    private void look(Catalog catalog, ToLongFunction<PartitionPlace> units, int times) {
        for (int i = 0; i < times; i++) {
            now += LOOK.toNanos();
            for (PartitionPlace place : catalog.partitions().values()) {
                long demand = units.applyAsLong(place);
                loads.found(place, new PartitionLoad(new Size(1, demand), null, new Demand(demand, null)));
            }
        }
    }

    private static Catalog moved(Catalog catalog, Work.MovePartition move) {
        Catalog begun = catalog.withRelocation(Objects.requireNonNull(catalog.place(move.partition())), move.to());
        PartitionPlace place = Objects.requireNonNull(begun.place(move.partition()));
        return begun.withMoved(place, Objects.requireNonNull(place.partition().relocation()));
    }

    /** Moves until nothing is left to be moved. */
    private Catalog settled(ClusterState state, Catalog begun) {
        Catalog catalog = begun;
        for (int moves = 0; moves < MOST_MOVES; moves++) {
            Work.MovePartition move = Rebalance.next(state, catalog, loads);
            if (move == null) {
                return catalog;
            }
            catalog = moved(catalog, move);
        }
        throw new AssertionError("partitions are moved for ever");
    }

    private static Map<Integer, Long> sums(ClusterState state, Catalog catalog, ToLongFunction<PartitionPlace> units) {
        Map<Integer, Long> sums = new TreeMap<>();
        state.sets().stream().filter(set -> set.id() != 0).forEach(set -> sums.put(set.id(), 0L));
        for (PartitionPlace place : catalog.partitions().values()) {
            sums.merge(place.partition().replicaSetId(), units.applyAsLong(place), Long::sum);
        }
        return sums;
    }

    private static long spread(Collection<Long> sums) {
        return sums.stream().mapToLong(Long::longValue).max().orElse(0)
                - sums.stream().mapToLong(Long::longValue).min().orElse(0);
    }

    @Test
    void ifNobodyAsksForAnythingNumbersAreEvenedOutAtOnce() {
        ClusterState state = sets(4);
        Catalog catalog = settled(state, table(table(Catalog.EMPTY, "a", 1, 1, 1, 1, 1, 1), "b", 2, 2, 2, 2));
        assertThat(spread(sums(state, catalog, place -> 1).values())).isLessThanOrEqualTo(1);
        assertThat(Rebalance.next(sets(3), table(Catalog.EMPTY, "a", 1, 2, 3, 3), loads))
                .isNull();
    }

    @Test
    void whatIsAskedForIsEvenedOutAndThenStaysWhereItIs() {
        long seed = Seeds.one();
        for (int run = 0; run < 50; run++) {
            Random random = new Random(seed + run);
            loads = new KnownLoads(() -> now);
            int sets = 2 + random.nextInt(5);
            Integer[] hosts = IntStream.range(0, 4 * sets)
                    .mapToObj(any -> 1 + random.nextInt(sets))
                    .toArray(Integer[]::new);
            Map<Long, Long> demands = new TreeMap<>();
            ToLongFunction<PartitionPlace> units = place -> demands.computeIfAbsent(
                    place.partition().range().first(), any -> random.nextInt(3) > 0 ? 0L : random.nextInt(1_000));
            Catalog catalog = table(Catalog.EMPTY, "a", hosts);
            look(catalog, units, LOOKS);
            catalog = settled(sets(sets), catalog);
            long largest =
                    demands.values().stream().mapToLong(Long::longValue).max().orElse(0);
            Collection<Long> sums = sums(sets(sets), catalog, units).values();
            long most = sums.stream().mapToLong(Long::longValue).max().orElse(0);
            assertThat(spread(sums)).isLessThanOrEqualTo(largest + most / 4 + 4L * sets * ReplicaSetLoad.STEP);
            look(catalog, units, LOOKS);
            assertThat(Rebalance.next(sets(sets), catalog, loads)).isNull();
        }
    }

    @Test
    void twoPartitionsThatAreAskedForMuchArePartedWhenAllHaveBeenMeasuredForLong() {
        Catalog catalog = table(Catalog.EMPTY, "a", 1, 1, 2, 2);
        ToLongFunction<PartitionPlace> units = place -> place.partition().replicaSetId() == 1 ? 900 : 10;
        look(catalog, units, 2);
        assertThat(Rebalance.next(sets(2), catalog, loads)).isNull();
        look(catalog, units, LOOKS);
        Work.MovePartition move = Objects.requireNonNull(Rebalance.next(sets(2), catalog, loads));
        assertThat(move.from()).isEqualTo(1);
        catalog = settled(sets(2), catalog);
        assertThat(sums(sets(2), catalog, loads::units).values()).allMatch(sum -> sum >= 900 && sum < 1_000);
    }

    @Test
    void aSetWhoseLeaderBeginsToMeasureDoesNotLookIdle() {
        Catalog catalog = table(Catalog.EMPTY, "a", 1, 1, 1, 2, 2, 2);
        look(catalog, place -> 500, LOOKS);
        for (int i = 1; i <= LOOKS; i++) {
            double measured = 500 * (1 - Math.exp(-i * LOOK.toSeconds() / 60.0));
            look(catalog, place -> place.partition().replicaSetId() == 1 ? (long) measured : 500, 1);
            assertThat(Rebalance.next(sets(2), catalog, loads)).isNull();
        }
    }

    @Test
    void ofPartitionsThatHelpAboutAsMuchTheSmallestIsMoved() {
        Catalog catalog = table(Catalog.EMPTY, "a", 1, 1, 1, 2, 2);
        int smallest = catalog.partitions().firstKey() + 1;
        for (int i = 0; i < LOOKS; i++) {
            now += LOOK.toNanos();
            for (PartitionPlace place : catalog.partitions().values()) {
                int id = place.partition().id();
                long bytes = id == smallest ? 1_000 : 1_000_000;
                long units = place.partition().replicaSetId() == 2 ? 0 : id == smallest ? 700 : 800;
                loads.found(place, new PartitionLoad(new Size(1, bytes), null, new Demand(units, null)));
            }
        }
        assertThat(Rebalance.next(sets(2), catalog, loads)).isEqualTo(new Work.MovePartition(smallest, 1, 2));
    }
}
