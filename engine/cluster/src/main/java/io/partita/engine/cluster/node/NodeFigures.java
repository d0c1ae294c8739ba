package io.partita.engine.cluster.node;

import io.partita.engine.cluster.administration.Administrator;
import io.partita.engine.cluster.environment.NodeNetwork;
import io.partita.engine.messaging.MessageCounters;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A process in numbers; of replica sets by their ids, in order. Safe for any number of threads. */
public final class NodeFigures {
    private final ClusterView view;
    private final HostedReplicas hosted;
    private final DamagedReplicas damagedReplicas;
    private final Scrubbing scrubbing;
    private final Administrator administrator;
    private final NodeNetwork network;

    NodeFigures(
            ClusterView view,
            HostedReplicas hosted,
            DamagedReplicas damagedReplicas,
            Scrubbing scrubbing,
            Administrator administrator,
            NodeNetwork network) {
        this.view = view;
        this.hosted = hosted;
        this.damagedReplicas = damagedReplicas;
        this.scrubbing = scrubbing;
        this.administrator = administrator;
        this.network = network;
    }

    /** How often this process has begun to lead each of its sets since it was started. */
    public Map<Integer, Long> leaderships() {
        return hosted.each(HostedReplica::leaderships);
    }

    /** How many bytes of commands are under way in each of its sets. */
    public Map<Integer, Long> bytesInFlight() {
        return hosted.each(replica -> replica.group().bytesInFlight());
    }

    /** How many entries of the log of each of its sets are still to be applied here. */
    public Map<Integer, Long> entriesWaiting() {
        return hosted.each(replica -> replica.group().entriesWaiting());
    }

    /** For how many seconds the oldest unfinished transaction has locked items in each of its sets; 0 where none has. */
    public Map<Integer, Long> lockSeconds() {
        Map<Integer, Long> seconds = new TreeMap<>();
        hosted.lockMillis()
                .forEach((replicaSetId, millis) -> seconds.put(replicaSetId, TimeUnit.MILLISECONDS.toSeconds(millis)));
        return seconds;
    }

    /** How many writes have waited for the opening of a snapshot in each of its sets. */
    public Map<Integer, Long> pausedWrites() {
        return hosted.each(HostedReplica::pausedWrites);
    }

    /** How many views for snapshots it holds of each of its sets. */
    public Map<Integer, Long> views() {
        return hosted.each(HostedReplica::views);
    }

    /** How many seconds the closed time of each of its sets is behind its clock. */
    public Map<Integer, Long> closedTimeLag() {
        return hosted.each(HostedReplica::closedTimeLag);
    }

    /** How many partitions each set hosts, and how many of them are on their way to another, as far as this process knows. */
    public Map<Integer, Long> partitions(boolean onlyMoving) {
        Map<Integer, Long> counts = new TreeMap<>();
        for (PartitionPlace place : view.catalog().partitions().values()) {
            Partition partition = place.partition();
            if (!onlyMoving || partition.relocation() != null) {
                counts.merge(partition.replicaSetId(), 1L, Long::sum);
            }
        }
        return counts;
    }

    /** What it has brought about in the cluster, by kind. */
    public Map<String, Long> workDone() {
        return administrator.done().counts();
    }

    /** How many replicas it knows to be damaged. */
    public int damagedReplicas() {
        return damagedReplicas.all(view.state()).size();
    }

    /** How many bytes of each set it has compared between replicas since it was started. */
    public Map<Integer, Long> scrubbedBytes() {
        return scrubbing.bytes();
    }

    /** What it has asked other processes. */
    public MessageCounters asked() {
        return network.asked();
    }

    /** What other processes have asked it. */
    public MessageCounters answered() {
        return network.answered();
    }
}
