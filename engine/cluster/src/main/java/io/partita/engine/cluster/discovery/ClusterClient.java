package io.partita.engine.cluster.discovery;

import io.partita.engine.api.Pending;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.messaging.Messenger;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.partitions.metadata.StoredLevels;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks other processes about the cluster. What is asked for comes later; it is a
 * {@link io.partita.engine.api.error.StoreException} if the other process refuses or there is no answer, as a
 * {@link Messenger} has it. Safe for any number of threads.
 */
public final class ClusterClient {
    private final Messenger messenger;
    private final String node;
    private final Duration patience;

    /**
     * A client of a process.
     *
     * @param node the id of this process's node; empty for somebody who only looks at the cluster
     * @param patience how long an answer is waited for
     */
    public ClusterClient(Messenger messenger, String node, Duration patience) {
        this.messenger = messenger;
        this.node = node;
        this.patience = patience;
    }

    /**
     * Sends a heartbeat; the answer is what the other process knows of the cluster beyond what is known here.
     *
     * @param damaged the replicas of which this process knows that they are damaged
     */
    public Pending<ClusterKnowledge> heartbeat(HostAndPort to, ClusterKnowledge known, List<ReplicaDamage> damaged) {
        return report(to, node, known, false, damaged);
    }

    /**
     * What another process knows of the cluster beyond what is known here.
     *
     * @param current whether it must have every change that was made before the call
     */
    public Pending<ClusterKnowledge> report(HostAndPort to, ClusterKnowledge known, boolean current) {
        return report(to, "", known, current, List.of());
    }

    private Pending<ClusterKnowledge> report(
            HostAndPort to, String sender, ClusterKnowledge known, boolean current, List<ReplicaDamage> damaged) {
        ClusterRequest request = new ClusterRequest.Report(
                sender, known.state().version(), known.catalog().version(), current, damaged);
        return ask(to, request).map(ClusterKnowledge::decode);
    }

    /** Has the leader of a replica set make these its members; comes to its end when they are. */
    public Pending<byte[]> changeMembers(HostAndPort leader, int replicaSetId, Collection<HostAndPort> members) {
        return ask(leader, new ClusterRequest.ChangeMembers(replicaSetId, List.copyOf(members)));
    }

    /** How far the replica of another process has applied the log of a set. */
    public Pending<Long> applied(HostAndPort to, int replicaSetId) {
        return ask(to, new ClusterRequest.Applied(replicaSetId)).map(bytes -> {
            ByteReader reader = new ByteReader(bytes, 0, bytes.length, "How far a log has been applied");
            long applied = reader.readVariableLong();
            reader.checkEnd();
            return applied;
        });
    }

    /** How the replicas of another process are. */
    public Pending<List<ReplicaStatus>> replicas(HostAndPort to) {
        return ask(to, new ClusterRequest.Replicas()).map(ReplicaStatuses::decode);
    }

    /** What the replica of another process has found when it came to an entry of the log; null if it cannot say. */
    public Pending<@Nullable Long> measured(HostAndPort to, int replicaSetId, long index) {
        return ask(to, new ClusterRequest.Measurement(replicaSetId, index)).map(bytes -> {
            ByteReader reader = new ByteReader(bytes, 0, bytes.length, "What a replica has found");
            @Nullable Long digest = reader.readByte() == 0 ? null : (Long) reader.readSignedLong();
            reader.checkEnd();
            return digest;
        });
    }

    /** Asks another process for the highest {@link FeatureLevel} that it supports. Every release answers, so that one that is too old can be refused by name. */
    public Pending<Integer> supportedLevel(HostAndPort to) {
        return ask(to, new ClusterRequest.SupportedLevel())
                .map(ClusterClient::level)
                .recover(failure -> {
                    // Release 0.1.0 does not know the request, and reports it as damaged.
                    if (failure.code() == ErrorCode.CORRUPTION) {
                        return StoredLevels.INITIAL;
                    }
                    throw failure;
                });
    }

    public Pending<NodeUsage> usage(HostAndPort to) {
        return ask(to, new ClusterRequest.OfUsage()).map(NodeUsage::decode);
    }

    /** Asks what {@link ClusterRequest.OfCredentials} says. */
    public Pending<byte[]> credentials(HostAndPort to, SealedCredentials proposed) {
        return ask(to, new ClusterRequest.OfCredentials(proposed));
    }

    /** The id of this process's node. */
    public String node() {
        return node;
    }

    /** Asks another node to learn a version of the catalog. The answer is false if that node may still rely on an older one. */
    public Pending<Boolean> announce(HostAndPort to, long catalog) {

        return ask(to, new ClusterRequest.Announcement(catalog))
                .map(empty -> true)
                .recover(failure -> false);
    }

    /** Asks the registry of sessions of another node. */
    public Pending<ActivityReport> activity(HostAndPort to, ActivityRequest request) {
        return ask(to, new ClusterRequest.OfSessions(request))
                .map(bytes -> ActivityReport.decode(
                        new StoredMap(ItemEncoding.decode(bytes).attributes())));
    }

    /** Reports the capacity that the clients of this node have used. */
    public Pending<byte[]> usedCapacity(HostAndPort to, byte[] report) {
        return ask(to, new ClusterRequest.UsedCapacity(report));
    }

    /** Release 0.2.0 sends an empty answer. */
    private static int level(byte[] answer) {
        return answer.length == 0
                ? StoredLevels.TRANSACTIONS
                : new ByteReader(answer, 0, answer.length, "A feature level").readVariableInt();
    }

    private Pending<byte[]> ask(HostAndPort to, ClusterRequest request) {
        return messenger
                .send(to, ClusterRequestEncoding.encode(request), patience)
                .map(ClusterAnswer::decode);
    }
}
