package io.partita.engine.cluster.move;

import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.lock.LockQueues;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.List;
import java.util.function.Supplier;

/**
 * A replica set with partitions that are moving to other sets.
 *
 * @param replicaSetId the id of the set
 * @param current its replica on this node, as it is now
 * @param readBarrier returns when that replica has applied every write that was acknowledged before the call
 * @param sets the targets
 * @param locks of the set, which move with their rows
 */
public record MoveSource(
        int replicaSetId, Supplier<Replica> current, Runnable readBarrier, ReplicaSets sets, LockQueues locks) {

    /** A set whose locks do not lie with their rows. */
    public MoveSource(int replicaSetId, Supplier<Replica> current, Runnable readBarrier, ReplicaSets sets) {
        this(replicaSetId, current, readBarrier, sets, new LockQueues(() -> 0));
    }

    Replica replica() {
        return current.get();
    }

    /** The partitions that are to leave, as this replica knows. */
    List<PartitionPlace> leaving() {
        return replica().catalog().partitions().values().stream()
                .filter(place -> place.partition().replicaSetId() == replicaSetId
                        && place.partition().relocation() != null)
                .toList();
    }

    /** Whether writes wait for one of them. */
    boolean hasFrozen() {
        return leaving().stream()
                .map(place -> place.partition().relocation())
                .anyMatch(relocation -> relocation != null && relocation.frozen());
    }

    Result apply(int target, Command command) {
        return sets.set(target).propose(List.of(command)).get(0).get();
    }
}
