package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.Task;
import io.partita.engine.partitions.metadata.Work;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a damaged replica on its node. First the other members agree to remove it from the group: that takes a
 * majority of them, which has every acknowledged write. Only then does the node delete the replica, join the group
 * again and copy the data.
 *
 * <p>The order matters. A replica that is deleted while its vote still counts can lose acknowledged writes.
 */
final class ReplicaRebuilding implements Worker {
    /** A node that has been silent for longer may be lost. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(3);

    private final Metadata metadata;
    private final GroupMembership groups;
    private final HeartbeatWatch watch;

    ReplicaRebuilding(Metadata metadata, GroupMembership groups, HeartbeatWatch watch) {
        this.metadata = metadata;
        this.groups = groups;
        this.watch = watch;
    }

    @Override
    public TaskProgress step(Task task, ClusterState state) {
        Work.RebuildMember work = (Work.RebuildMember) task.work();
        ReplicaSetMembers set = state.set(work.replicaSetId());
        if (set == null || !isMember(set, state.node(work.node()))) {
            // Another node has replaced it.
            return TaskProgress.Finished.FINISHED;
        }
        List<String> others =
                set.nodes().stream().filter(node -> !node.equals(work.node())).toList();
        if (task.step() < Work.RebuildMember.REMOVAL) {
            for (String other : others) {
                // The group may need the log of the damaged replica for a majority now, so the replica stays.
                if (watch.silence(other).compareTo(LONGEST_SILENCE) > 0) {
                    return new TaskProgress.Waiting("node " + other + " does not answer, and the group needs it first");
                }
            }
            changeGroup(set, others);
            return new TaskProgress.Advanced(
                    "the group continues without the damaged replica, and the node deletes it");
        } else if (task.step() == Work.RebuildMember.REMOVAL) {
            return new TaskProgress.Waiting("the node deletes the damaged replica");
        }
        changeGroup(set, set.nodes());
        // The last heartbeat of the node may be from before the deletion.
        watch.forget(new ReplicaDamage(set.id(), work.node(), false));
        return TaskProgress.Finished.FINISHED;
    }

    /**
     * Raises the version of the set first. That fails for a former leader whose state is from before the end of the
     * task, and which would remove the rebuilt replica again.
     */
    private void changeGroup(ReplicaSetMembers set, List<String> nodes) {
        metadata.change(new MetadataCommand.ChangeSet(set.id(), set.nodes(), set.state(), set.version()));
        groups.change(set.id(), nodes);
    }

    private static boolean isMember(ReplicaSetMembers set, @Nullable ClusterNode node) {
        return node != null
                && node.state() != ClusterNode.State.LEFT
                && set.nodes().contains(node.id())
                && set.state() != ReplicaSetMembers.State.RETIRED;
    }

    /** Whether a member of a set is being rebuilt. Until that is done, it must not be added to its group. */
    static boolean isUnderWay(ClusterState state, int replicaSetId) {
        return state.tasks().stream()
                .anyMatch(task ->
                        task.work() instanceof Work.RebuildMember rebuild && rebuild.replicaSetId() == replicaSetId);
    }
}
