package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.ReplicaSetMembers.State;
import io.partita.engine.partitions.metadata.Task;
import io.partita.engine.partitions.metadata.Work;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Retires replica sets when there are more of them than nodes, because nodes have left. A retiring set gets no new
 * partitions, and its partitions move to other sets one after the other.
 */
final class ReplicaSetRetirement implements Worker {
    /** How long an empty set stays. Until then it answers MOVED to routers with an old catalog, instead of nothing. */
    private static final long FAREWELL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Metadata metadata;
    private final ReplicaSets sets;
    private final HeartbeatWatch watch;

    /** When each set was first seen empty; the next leader starts to wait again. */
    private final Map<Integer, Long> emptySince = new HashMap<>();

    ReplicaSetRetirement(Metadata metadata, ReplicaSets sets, HeartbeatWatch watch) {
        this.sets = sets;
        this.metadata = metadata;
        this.watch = watch;
    }

    /**
     * Adds the task that ends a set if there is one too many, and nothing else is being done; returns whether it did. It waits for a while after
     * a node has left: if another comes in its place, everything would be moved twice.
     */
    boolean begin() {
        ClusterState state = metadata.state();
        ReplicaSetMembers surplus = state.tasks().isEmpty() ? surplus() : null;
        if (surplus == null || state.tokenHomes().needs(surplus.id()) || keepsOnlyShards(surplus)) {
            return false;
        }

        metadata.change(new MetadataCommand.AddTask(state.nextTask(), new Work.RetireSet(surplus.id())));
        return true;
    }

    /** Its closed shards expire after a day. No task waits for that, because it would keep others from starting. */
    private boolean keepsOnlyShards(ReplicaSetMembers set) {
        Catalog catalog = metadata.catalog();
        return set.state() == State.RETIRING
                && hosted(catalog, set.id()).isEmpty()
                && catalog.streams().needs(set.id());
    }

    /** The set to retire next, or null. */
    @Nullable
    ReplicaSetMembers surplus() {
        ClusterState state = metadata.state();
        boolean settled = state.nodes().stream()
                .filter(node -> node.state() == ClusterNode.State.LEFT)
                .allMatch(node -> watch.isLongGone(node.id()));
        return settled ? surplus(state) : null;
    }

    /** A set that is retiring or keeps no tokens comes first. Then the set whose members belong to the most sets, so that those that are left burden nodes alike; null if none is too many. */
    private static @Nullable ReplicaSetMembers surplus(ClusterState state) {
        List<ReplicaSetMembers> sets = state.sets().stream()
                .filter(set -> set.id() != 0 && set.state() != State.RETIRED)
                .toList();
        if (sets.size() <= PlacementPolicy.mostDataSets(state)) {
            return null;
        }
        return sets.stream()
                .max(Comparator.comparing((ReplicaSetMembers set) -> set.state() == State.RETIRING)
                        .thenComparing(set -> set.state() == State.ACTIVE
                                && !state.tokenHomes().current().contains(set.id()))
                        .thenComparingInt(set -> memberships(state, set))
                        .thenComparing(ReplicaSetMembers::id))
                .orElse(null);
    }

    private static int memberships(ClusterState state, ReplicaSetMembers set) {
        return set.nodes().stream().mapToInt(node -> state.setsOf(node).size()).sum();
    }

    @Override
    public TaskProgress step(Task task, ClusterState state) {
        ReplicaSetMembers set = state.set(((Work.RetireSet) task.work()).replicaSetId());
        if (set == null || set.state() == State.RETIRED || keepsOnlyShards(set)) {
            return TaskProgress.Finished.FINISHED;
        } else if (set.state() != State.RETIRING) {
            metadata.change(new MetadataCommand.ChangeSet(set.id(), set.nodes(), State.RETIRING, set.version()));
            return new TaskProgress.Advanced("the set gets no new partitions");
        }
        Catalog catalog = metadata.catalog();
        List<Integer> hosted = hosted(catalog, set.id());
        if (hosted.isEmpty() && !hasSaidFarewell(set.id())) {
            return new TaskProgress.Waiting("the set is empty, and ends when all nodes know it");
        } else if (hosted.isEmpty() && hasShares(state, set.id())) {
            return new TaskProgress.Waiting("the set is empty, and ends when its transactions are finished");
        } else if (hosted.isEmpty() && hasJournals(catalog, set.id())) {
            return new TaskProgress.Waiting("the set is empty, and ends when its changes are in the archive");
        } else if (hosted.isEmpty()) {
            metadata.change(new MetadataCommand.ChangeSet(set.id(), set.nodes(), State.RETIRED, set.version()));
            return TaskProgress.Finished.FINISHED;
        } else if (!isBeingEmptied(state, set.id())) {
            int to = PlacementPolicy.ofNewPartitions(state, catalog)
                    .narrowedTo(catalog.place(hosted.get(0)).table().locality())
                    .sets()
                    .get(0);
            metadata.change(
                    new MetadataCommand.AddTask(state.nextTask(), new Work.MovePartition(hosted.get(0), set.id(), to)));
        }
        return new TaskProgress.Waiting("the set hosts " + hosted.size() + " partitions");
    }

    private boolean hasShares(ClusterState state, int replicaSetId) {
        return TokenSpreading.remains(sets, replicaSetId, state.tokenHomes()).hasShares();
    }

    private boolean hasJournals(Catalog catalog, int replicaSetId) {
        Set<Journal> kept = catalog.tables().stream()
                .map(Table::journal)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        return !kept.isEmpty()
                && sets.set(replicaSetId).journals().stream()
                        .map(JournalBacklog::journal)
                        .anyMatch(kept::contains);
    }

    private boolean hasSaidFarewell(int replicaSetId) {
        long now = watch.nanoTime();
        return now - emptySince.computeIfAbsent(replicaSetId, any -> now) >= FAREWELL_NANOS;
    }

    private static boolean isBeingEmptied(ClusterState state, int replicaSetId) {
        return state.tasks().stream()
                .anyMatch(task -> task.work() instanceof Work.MovePartition move && move.from() == replicaSetId);
    }

    private static List<Integer> hosted(Catalog catalog, int replicaSetId) {
        return catalog.partitions().values().stream()
                .map(PartitionPlace::partition)
                .filter(partition -> partition.replicaSetId() == replicaSetId)
                .map(Partition::id)
                .toList();
    }
}
