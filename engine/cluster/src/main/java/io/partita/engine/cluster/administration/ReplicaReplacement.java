package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.Task;
import io.partita.engine.partitions.metadata.Work;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces a node in a replica set by another. The state of the cluster changes first, so that the new member starts
 * its replica. The members of the group change after that.
 */
final class ReplicaReplacement implements Worker {
    private final Metadata metadata;
    private final GroupMembership groups;

    ReplicaReplacement(Metadata metadata, GroupMembership groups) {
        this.metadata = metadata;
        this.groups = groups;
    }

    @Override
    public TaskProgress step(Task task, ClusterState state) {
        Work.ReplaceMember work = (Work.ReplaceMember) task.work();
        ReplicaSetMembers set = state.set(work.replicaSetId());
        if (set == null || set.state() == ReplicaSetMembers.State.RETIRED) {
            return TaskProgress.Finished.FINISHED;
        } else if (task.step() == 0) {
            return rename(set, work);
        }
        if (ReplicaRebuilding.isUnderWay(state, set.id())) {
            return new TaskProgress.Waiting("another replica of the set is being rebuilt first");
        }
        groups.change(set.id(), set.nodes());
        return TaskProgress.Finished.FINISHED;
    }

    private TaskProgress rename(ReplicaSetMembers set, Work.ReplaceMember work) {
        if (set.nodes().contains(work.gone())) {
            List<String> nodes = new ArrayList<>(set.nodes());
            nodes.remove(work.gone());
            if (!nodes.contains(work.replacement())) {
                nodes.add(work.replacement());
            }
            nodes.sort(null);
            metadata.change(new MetadataCommand.ChangeSet(set.id(), nodes, set.state(), set.version()));
        }
        return new TaskProgress.Advanced("node " + work.replacement() + " starts its replica and joins the group");
    }
}
