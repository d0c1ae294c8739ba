package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Relocation;
import io.partita.engine.partitions.command.CatalogCommand.AdvanceMove;
import io.partita.engine.partitions.command.CatalogCommand.MovePartition;
import io.partita.engine.partitions.command.CatalogCommand.MoveStep;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.ReplicaSetMembers.State;
import io.partita.engine.partitions.metadata.Task;
import io.partita.engine.partitions.metadata.Work;

/**
 * Moves a partition to another replica set. It writes the target into the catalog, and the set that hosts the
 * partition sends it there. It gives up if the target stops taking partitions.
 */
final class PartitionMove implements Worker {
    private final Metadata metadata;

    PartitionMove(Metadata metadata) {
        this.metadata = metadata;
    }

    @Override
    public TaskProgress step(Task task, ClusterState state) {
        Work.MovePartition work = (Work.MovePartition) task.work();
        PartitionPlace place = metadata.catalog().place(work.partition());
        if (place == null || place.partition().replicaSetId() != work.from()) {
            // The partition has a new id once it has arrived.
            return TaskProgress.Finished.FINISHED;
        }
        Relocation relocation = place.partition().relocation();
        if (!takesPartitions(state, work.to())) {
            if (relocation != null) {
                metadata.change(new AdvanceMove(work.partition(), relocation.version(), MoveStep.ABANDON));
            }
            return TaskProgress.Finished.FINISHED;
        } else if (relocation == null && metadata.catalog().forks().forbidMoves(place.table())) {
            return new TaskProgress.Waiting("a transaction is changing the table");
        } else if (relocation == null) {
            metadata.change(new MovePartition(work.partition(), work.from(), work.to()));
            return new TaskProgress.Advanced("what the partition holds is sent to replica set " + work.to());
        }
        return new TaskProgress.Waiting("what the partition holds is sent to replica set " + work.to());
    }

    private static boolean takesPartitions(ClusterState state, int id) {
        ReplicaSetMembers set = state.set(id);
        return set != null && set.state() == State.ACTIVE;
    }
}
