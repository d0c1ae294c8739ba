package io.partita.engine.cluster.administration;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.ReplicaSetMembers.State;
import io.partita.engine.partitions.metadata.Work;
import java.util.List;

/**
 * Replaces nodes that have been silent for too long, one at a time, and only if other nodes can take over: when many
 * nodes seem lost, the network is more likely broken. It also rebuilds damaged replicas, one at a time in each set.
 */
final class Repair {
    private final Metadata metadata;
    private final HeartbeatWatch watch;

    Repair(Metadata metadata, HeartbeatWatch watch) {
        this.metadata = metadata;
        this.watch = watch;
    }

    /**
     * Adds the task that rebuilds a damaged replica, unless the members of the set are changing already; returns
     * whether it did.
     *
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if the replica cannot be rebuilt on its node, and
     *     no other node can replace it
     */
    boolean rebuild() {
        ClusterState state = metadata.state();
        List<ReplicaDamage> damages = watch.damages();
        for (ReplicaDamage damage : damages) {
            ReplicaSetMembers set = state.set(damage.replicaSetId());
            if (set != null && needsRebuild(state, set, damage)) {
                checkOthers(set, damage, damages);
                Work work = damage.promises()
                        ? new Work.ReplaceMember(
                                set.id(), damage.node(), PlacementPolicy.replacement(state, set, damage.node()))
                        : new Work.RebuildMember(set.id(), damage.node());
                metadata.change(new MetadataCommand.AddTask(state.nextTask(), work));
                watch.forget(damage);
                return true;
            }
        }
        return false;
    }

    private static void checkOthers(ReplicaSetMembers set, ReplicaDamage damage, List<ReplicaDamage> damages) {
        long damaged = damages.stream()
                .filter(each -> each.replicaSetId() == set.id())
                .map(ReplicaDamage::node)
                .distinct()
                .count();
        if (damaged > (set.nodes().size() - 1) / 2) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "Replica set " + set.id() + " has " + damaged
                            + " damaged replicas, one of them on node " + damage.node()
                            + ". Too few good replicas are left to rebuild it. Restore the table from a backup, or bring"
                            + " back the other nodes");
        }
    }

    private static boolean needsRebuild(ClusterState state, ReplicaSetMembers set, ReplicaDamage damage) {
        ClusterNode node = state.node(damage.node());
        return node != null
                && node.state() != ClusterNode.State.LEFT
                && set.nodes().contains(damage.node())
                && set.nodes().size() > 1
                && (set.state() == State.ACTIVE || set.state() == State.RETIRING)
                && state.tasks().stream().noneMatch(task -> concerns(task.work(), set, damage));
    }

    /** If the node cannot read what it promised in elections, the rebuilding ends when another node replaces it. */
    private static boolean concerns(Work work, ReplicaSetMembers set, ReplicaDamage damage) {
        return (work instanceof Work.ReplaceMember replace && replace.replicaSetId() == set.id())
                || (work instanceof Work.RebuildMember rebuild
                        && rebuild.replicaSetId() == set.id()
                        && !damage.promises());
    }

    /**
     * Adds the task that removes a lost node, unless another node is being removed; returns whether it did.
     *
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if no node can take over
     */
    boolean begin() {
        ClusterState state = metadata.state();
        boolean removing = state.tasks().stream().anyMatch(task -> task.work() instanceof Work.DecommissionNode);
        if (removing) {
            return false;
        }
        for (String node : watch.lost(state)) {
            for (ReplicaSetMembers set : state.setsOf(node)) {
                PlacementPolicy.replacement(state, set, node);
            }
            metadata.change(new MetadataCommand.AddTask(state.nextTask(), new Work.DecommissionNode(node)));
            return true;
        }
        return false;
    }
}
