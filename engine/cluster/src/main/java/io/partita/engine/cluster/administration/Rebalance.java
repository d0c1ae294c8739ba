package io.partita.engine.cluster.administration;

import io.partita.engine.cluster.administration.ReplicaSetLoad.Hosted;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.Work;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Moves partitions, one after the other, until replica sets host about equally many and carry about the same load.
 *
 * <p>It ends. A move that evens out numbers never gives a set more load than the other had before, so it undoes no
 * move that evened out load. Moves for load ignore numbers. Each kind makes its own differences smaller with every
 * move.
 */
final class Rebalance {
    private static final Comparator<ReplicaSetLoad> BY_COUNT = Comparator.comparingInt(ReplicaSetLoad::count)
            .thenComparingLong(ReplicaSetLoad::replicasOfNodes)
            .thenComparing(ReplicaSetLoad::replicaSetId);
    private static final Comparator<ReplicaSetLoad> BY_DEMAND =
            Comparator.comparingLong(ReplicaSetLoad::demand).thenComparing(ReplicaSetLoad::replicaSetId);

    /** In steps of demand: by how much less than the other had a set has to be asked for when it has got a partition. */
    private static final long LEAST_GAP = 2;

    private final Metadata metadata;
    private final KnownLoads loads;

    Rebalance(Metadata metadata, KnownLoads loads) {
        this.metadata = metadata;
        this.loads = loads;
    }

    /** Adds the task to move a partition if one should be and none is being moved; returns whether it did. */
    boolean begin() {
        ClusterState state = metadata.state();
        boolean moving = state.tasks().stream()
                .anyMatch(task -> task.work() instanceof Work.MovePartition || task.work() instanceof Work.RetireSet);
        Work.MovePartition move = moving ? null : next(state, metadata.catalog(), loads);
        if (move == null) {
            return false;
        }
        metadata.change(new MetadataCommand.AddTask(state.nextTask(), move));
        return true;
    }

    static Work.@Nullable MovePartition next(ClusterState state, Catalog catalog, KnownLoads loads) {
        boolean sure = loads.areSure(catalog);
        List<ReplicaSetLoad> sets = ReplicaSetLoad.all(state, catalog, loads);
        Work.MovePartition move = first(sets, BY_COUNT, Rebalance::forNumber);
        return move == null && sure ? first(sets, BY_DEMAND, Rebalance::forDemand) : move;
    }

    /** From the set that has the most to the one that has the least, or else between the next two where something can be moved. */
    private static Work.@Nullable MovePartition first(
            List<ReplicaSetLoad> sets,
            Comparator<ReplicaSetLoad> order,
            BiFunction<ReplicaSetLoad, ReplicaSetLoad, @Nullable Hosted> choice) {
        List<ReplicaSetLoad> ascending = sets.stream().sorted(order).toList();
        for (int from = ascending.size() - 1; from > 0; from--) {
            for (ReplicaSetLoad to : ascending.subList(0, from)) {
                Hosted chosen = choice.apply(ascending.get(from), to);
                if (chosen != null) {
                    return new Work.MovePartition(
                            chosen.id(), ascending.get(from).replicaSetId(), to.replicaSetId());
                }
            }
        }
        return null;
    }

    /** Of the table or index that is spread least evenly over the two and their nodes, the partition that holds the least. */
    private static @Nullable Hosted forNumber(ReplicaSetLoad from, ReplicaSetLoad to) {
        if (from.count() - to.count() < 2) {
            return null;
        }
        Map<Integer, Long> spread = new HashMap<>();
        for (Hosted partition : from.partitions()) {
            spread.computeIfAbsent(
                    partition.keyspace(),
                    keyspace -> from.countOf(keyspace)
                            - to.countOf(keyspace)
                            + from.replicasOfNodes(keyspace)
                            - to.replicasOfNodes(keyspace));
        }
        return from.partitions().stream()
                .filter(partition -> partition.demand() == 0 || to.demand() + partition.demand() <= from.demand())
                .min(Comparator.comparingLong((Hosted partition) -> -spread.getOrDefault(partition.keyspace(), 0L))
                        .thenComparing(Hosted::bytes)
                        .thenComparing(Hosted::id))
                .orElse(null);
    }

    /**
     * Only if the difference becomes clearly smaller, because demand is never quite the same. Of the partitions that do at least half as much for that as the
     * best, the one that holds the least.
     */
    private static @Nullable Hosted forDemand(ReplicaSetLoad from, ReplicaSetLoad to) {
        long least = Math.max(LEAST_GAP, from.demand() / 4);
        List<Hosted> useful = from.partitions().stream()
                .filter(partition ->
                        partition.demand() > 0 && from.demand() - to.demand() - partition.demand() >= least)
                .toList();
        long best = useful.stream()
                .mapToLong(partition -> gain(partition, from, to))
                .max()
                .orElse(0);
        return useful.stream()
                .filter(partition -> 2 * gain(partition, from, to) >= best)
                .min(Comparator.comparingLong(Hosted::bytes).thenComparing(Hosted::id))
                .orElse(null);
    }

    /** By how much the sum of the squares of what the two are asked for becomes smaller, halved. */
    private static long gain(Hosted partition, ReplicaSetLoad from, ReplicaSetLoad to) {
        return partition.demand() * (from.demand() - to.demand() - partition.demand());
    }
}
