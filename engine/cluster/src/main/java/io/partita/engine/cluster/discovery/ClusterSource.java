package io.partita.engine.cluster.discovery;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.partitions.command.MeasureRows;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import io.partita.engine.partitions.metadata.SealedCredentials;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a process can say of the cluster, and do for it. Safe for any number of threads. */
public interface ClusterSource {

    /** What this process knows; quick. */
    ClusterKnowledge knowledge();

    /**
     * What this process knows, with every change that was made before the call.
     *
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if that cannot be known here
     */
    ClusterKnowledge current();

    /**
     * A node has given a sign of life.
     *
     * @param damaged the replicas of which it knows that they are damaged
     */
    void heard(String node, List<ReplicaDamage> damaged);

    /**
     * Makes these the members of a replica set; returns when they are.
     *
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if this process does not lead the set
     */
    void changeMembers(int replicaSetId, Set<HostAndPort> members);

    /** The index of the last entry of a set's log that the replica of this process has applied; 0 if it has none. */
    long applied(int replicaSetId);

    /**
     * What the replica of this process has found when it came to an entry of a set's log that is {@link MeasureRows}; null if it has not come
     * there, or does not know any more.
     */
    @Nullable
    Long measured(int replicaSetId, long index);

    /** How the replicas of this process are, in the order of their sets. */
    List<ReplicaStatus> replicas();

    /** Takes the report of the capacity that the clients of another node have used. */
    void usedElsewhere(byte[] report);

    /** Returns when this process has a version of the catalog, or a later one. */
    void learnCatalog(long version);

    /** Answers for the sessions of this process. */
    ActivityReport activity(ActivityRequest request);

    NodeUsage usage();

    /** Does what {@link ClusterRequest.OfCredentials} asks. */
    void credentials(SealedCredentials proposed);
}
