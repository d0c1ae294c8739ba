package io.partita.engine.cluster.node;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.administration.HeartbeatWatch;
import io.partita.engine.cluster.discovery.ClusterKnowledge;
import io.partita.engine.cluster.discovery.ClusterSource;
import io.partita.engine.cluster.discovery.NodeUsage;
import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.engine.partitions.capacity.CapacityService;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import io.partita.engine.partitions.metadata.SealedCredentials;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What this process tells others of the cluster, and does when they ask for it. */
final class NodeSource implements ClusterSource {
    private final ClusterView view;
    private final HostedReplicas hosted;
    private final HeartbeatWatch watch;
    private final DamagedReplicas damagedReplicas;
    private final CapacityService capacity;
    private final ActivitySource sessions;
    private final UsageWatch usage;
    private final CredentialsFeed credentials;
    private volatile boolean stopping;

    NodeSource(
            ClusterView view,
            HostedReplicas hosted,
            HeartbeatWatch watch,
            DamagedReplicas damagedReplicas,
            CapacityService capacity,
            ActivitySource sessions,
            UsageWatch usage,
            CredentialsFeed credentials) {
        this.credentials = credentials;
        this.usage = usage;
        this.sessions = sessions;
        this.capacity = capacity;
        this.view = view;
        this.hosted = hosted;
        this.watch = watch;
        this.damagedReplicas = damagedReplicas;
    }

    /** From here on nobody hands leadership to this process. */
    void stop() {
        stopping = true;
    }

    @Override
    public ClusterKnowledge knowledge() {
        return view.knowledge();
    }

    @Override
    public ClusterKnowledge current() {
        return view.current();
    }

    @Override
    public void learnCatalog(long version) {
        if (view.catalog().version() < version) {
            view.catchUpOnce();
        }
    }

    @Override
    public void heard(String node, List<ReplicaDamage> damaged) {
        watch.heard(node, damaged);
    }

    @Override
    public void changeMembers(int replicaSetId, Set<HostAndPort> members) {
        group(replicaSetId).group().replaceMembers(members);
    }

    @Override
    public long applied(int replicaSetId) {
        if (stopping) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node is stopping");
        }
        return group(replicaSetId).group().appliedEntry();
    }

    @Override
    public @Nullable Long measured(int replicaSetId, long index) {
        return group(replicaSetId).group().readable().measured(index);
    }

    @Override
    public List<ReplicaStatus> replicas() {
        return hosted.statuses(damagedReplicas.causes());
    }

    @Override
    public void usedElsewhere(byte[] report) {
        capacity.add(report);
    }

    @Override
    public ActivityReport activity(ActivityRequest request) {
        return sessions.answer(request);
    }

    @Override
    public NodeUsage usage() {
        return usage.own();
    }

    @Override
    public void credentials(SealedCredentials proposed) {
        credentials.answer(proposed);
    }

    private HostedReplica group(int replicaSetId) {
        HostedReplica group = hosted.group(replicaSetId);
        if (group == null) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node has no replica of set " + replicaSetId);
        }
        return group;
    }
}
