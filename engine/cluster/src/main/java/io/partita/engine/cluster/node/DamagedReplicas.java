package io.partita.engine.cluster.node;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import io.partita.engine.partitions.metadata.Work;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which replicas this process knows to be damaged: its own that cannot be opened or have stopped, and others that differ from the
 * majority of their set. Safe for any number of threads.
 */
final class DamagedReplicas {
    private final String node;
    private final HostedReplicas hosted;

    /** Of replicas of this process that are not open, by set. */
    private final Map<Integer, Unopened> unopened = new ConcurrentHashMap<>();

    private final Set<ReplicaDamage> found = ConcurrentHashMap.newKeySet();

    /** Why a replica could not be opened. */
    private record Unopened(StoreException cause, boolean promises) {}

    DamagedReplicas(String node, HostedReplicas hosted) {
        this.node = node;
        this.hosted = hosted;
    }

    /** @param promises whether it cannot be made anew where it is */
    void notOpened(int replicaSetId, StoreException cause, boolean promises) {
        unopened.put(replicaSetId, new Unopened(cause, promises));
    }

    boolean isKnown(int replicaSetId) {
        return unopened.containsKey(replicaSetId);
    }

    void removed(int replicaSetId) {
        unopened.remove(replicaSetId);
    }

    /** Why replicas could not be opened, by set. */
    Map<Integer, String> causes() {
        Map<Integer, String> causes = new HashMap<>();
        unopened.forEach((replicaSetId, why) ->
                causes.put(replicaSetId, String.valueOf(why.cause().getMessage())));
        return causes;
    }

    /** Replicas of a set that this process leads have turned out to differ from the others. */
    void found(int replicaSetId, String differing) {
        found.add(new ReplicaDamage(replicaSetId, differing, false));
    }

    /** Forgets the replicas of other nodes that are being rebuilt. That can begin and end between two heartbeats. */
    void forgetRebuilt(ClusterState state) {
        found.removeIf(damage -> state.taskOf(new Work.RebuildMember(damage.replicaSetId(), damage.node())) != null);
    }

    /** All, but for others about which something is being done. */
    List<ReplicaDamage> all(ClusterState state) {
        forgetRebuilt(state);
        List<ReplicaDamage> all = new ArrayList<>(found);
        unopened.forEach((replicaSetId, why) -> all.add(new ReplicaDamage(replicaSetId, node, why.promises())));
        for (int replicaSetId : hosted.ids()) {
            HostedReplica group = hosted.group(replicaSetId);
            StoreException failure = group == null ? null : group.group().failure();
            if (failure != null && failure.code() == ErrorCode.CORRUPTION) {
                all.add(new ReplicaDamage(replicaSetId, node, false));
            }
        }
        return all;
    }
}
