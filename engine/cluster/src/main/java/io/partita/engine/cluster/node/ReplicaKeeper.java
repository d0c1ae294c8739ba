package io.partita.engine.cluster.node;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.administration.Metadata;
import io.partita.engine.cluster.environment.NodeEnvironment;
import io.partita.engine.cluster.move.MoveRate;
import io.partita.engine.consensus.Consensus;
import io.partita.engine.consensus.ConsensusGroup;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.Task;
import io.partita.engine.partitions.metadata.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Has this process host replicas of the sets of which it is a member by the state of the cluster, and of no others. For one thread
 * at a time.
 */
final class ReplicaKeeper {
    private static final System.Logger LOG = System.getLogger(ReplicaKeeper.class.getName());

    private final NodeIdentity identity;
    private final NodeDirectory directory;
    private final Consensus consensus;
    private final HostedReplicas hosted;
    private final DamagedReplicas damagedReplicas;
    private final Parts parts;

    /**
     * What a replica works with.
     *
     * @param sets where the partitions of indexes are
     * @param changes makes changes of the catalog
     * @param metadata where tasks are
     * @param stamps the clock by which leaders stamp commands, in microseconds; 0 while the cluster may have a node that is too old
     * @param rate how fast this process sends what partitions hold that move
     */
    record Parts(
            ClusterReplicaSets sets,
            Consumer<CatalogCommand> changes,
            Metadata metadata,
            NodeOptions options,
            LongSupplier stamps,
            MoveRate rate,
            NodeEnvironment environment) {}

    ReplicaKeeper(
            NodeIdentity identity,
            NodeDirectory directory,
            HostedReplicas hosted,
            DamagedReplicas damagedReplicas,
            Parts parts) {

        this.identity = identity;
        this.directory = directory;
        this.consensus = parts.environment().consensus();
        this.hosted = hosted;
        this.damagedReplicas = damagedReplicas;
        this.parts = parts;
    }

    /**
     * Opens what there should be, and ends what there should not be; returns whether anything was changed.
     *
     * @param state in which this process is registered as it is, so that no older one is taken for what holds
     * @throws StoreException if a replica cannot be opened
     */
    boolean keep(ClusterState state) {
        damagedReplicas.forgetRebuilt(state);
        boolean changed = rebuild(state);
        for (ReplicaSetMembers set : state.setsOf(identity.name())) {
            if (hosted.group(set.id()) == null && !damagedReplicas.isKnown(set.id()) && !isRemoved(state, set.id())) {
                open(set.id(), founders(state, set));
                changed = true;
            }
        }
        Set<Integer> ids = new TreeSet<>(hosted.ids());
        ids.addAll(damagedReplicas.causes().keySet());
        for (int id : ids) {
            if (isOver(state, id)) {
                hosted.remove(id);
                damagedReplicas.removed(id);
                directory.removeSet(id);
                changed = true;
            }
        }
        return changed;
    }

    /** A set that is there already is joined: its leader tells new members who else there is. */
    private static List<HostAndPort> founders(ClusterState state, ReplicaSetMembers set) {
        if (set.state() != ReplicaSetMembers.State.CREATING) {
            return List.of();
        }
        List<HostAndPort> founders = new ArrayList<>();
        for (String id : set.nodes()) {
            ClusterNode node = Objects.requireNonNull(state.node(id), "a member that is no node");
            founders.add(HostAndPort.parse(node.registration().consensus()));
        }
        return founders;
    }

    /** Until its group has agreed to be without it, a former member takes part. */
    private boolean isOver(ClusterState state, int id) {
        ReplicaSetMembers set = state.set(id);
        if (set == null) {
            return false;
        } else if (set.state() == ReplicaSetMembers.State.RETIRED) {
            return true;
        }
        return !set.nodes().contains(identity.name())
                && state.tasks().stream()
                        .noneMatch(task -> task.work() instanceof Work.ReplaceMember replace
                                && replace.replicaSetId() == id
                                && replace.gone().equals(identity.name()));
    }

    /** Removes what damaged replicas have whose groups have agreed to be without them. */
    private boolean rebuild(ClusterState state) {
        boolean changed = false;
        for (Task task : state.tasks()) {
            if (task.work() instanceof Work.RebuildMember rebuild && isRemoval(task, rebuild.replicaSetId())) {
                hosted.remove(rebuild.replicaSetId());
                renew(rebuild.replicaSetId(), "task " + task.id());
                removed(task);
                changed = true;
            }
        }
        return changed;
    }

    private void removed(Task task) {
        try {
            parts.metadata()
                    .change(new MetadataCommand.AdvanceTask(
                            task.id(), task.step() + 1, "the node copies the data of the others", task.version()));
        } catch (StoreException e) {
            // This process has said so already, and not yet heard of it.
            if (e.code() != ErrorCode.RESOURCE_IN_USE && e.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw e;
            }
        }
    }

    private void renew(int replicaSetId, String occasion) {
        try {
            consensus.renew(replicaSetId, directory.set(replicaSetId), occasion);
            damagedReplicas.removed(replicaSetId);
        } catch (StoreException e) {
            if (e.code() == ErrorCode.CORRUPTION) {
                damagedReplicas.notOpened(replicaSetId, e, true);
            }
            throw e;
        }
    }

    private boolean isRemoved(ClusterState state, int replicaSetId) {
        return state.tasks().stream().anyMatch(task -> isRemoval(task, replicaSetId));
    }

    private boolean isRemoval(Task task, int replicaSetId) {
        return task.step() == Work.RebuildMember.REMOVAL
                && task.work().equals(new Work.RebuildMember(replicaSetId, identity.name()));
    }

    /**
     * Opens a replica, unless it is damaged, which is remembered.
     *
     * @param founders none for a member of a group that is there
     */
    void open(int id, List<HostAndPort> founders) {
        try {
            openSound(id, founders);
        } catch (StoreException e) {
            if (e.code() != ErrorCode.CORRUPTION) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "The replica of set " + id + " is damaged: " + e.getMessage());
            damagedReplicas.notOpened(id, e, !consensus.canBeRenewed(id, directory.set(id)));
        }
    }

    private void openSound(int id, List<HostAndPort> founders) {
        ConsensusGroup group = consensus.open(
                id,
                directory.set(id),
                founders,
                parts.options().budgetOfReplica(directory.set(id).getParent()));
        hosted.add(id, new HostedReplica(id, group, parts));
    }
}
