package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * When each node sent its last heartbeat, as this node remembers it. {@link #begin} gives every node its full time
 * again, so a new leader never declares a node lost before it has waited for it. Safe for any number of threads.
 */
public final class HeartbeatWatch {
    private final LongSupplier nanoTime;
    private final long grace;
    private final Map<String, Long> heard = new ConcurrentHashMap<>();
    private final Map<String, List<ReplicaDamage>> damages = new ConcurrentHashMap<>();
    private volatile long began;

    /**
     * A watch that begins now.
     *
     * @param nanoTime a monotonic clock
     * @param grace how long a node may be silent before other nodes replace it for good
     */
    public HeartbeatWatch(LongSupplier nanoTime, Duration grace) {
        this.nanoTime = nanoTime;
        this.grace = grace.toNanos();
        begin();
    }

    /** Forgets earlier heartbeats. The new leader of the metadata set calls it. */
    public void begin() {
        heard.clear();
        damages.clear();
        began = nanoTime.getAsLong();
    }

    /** A node has sent a heartbeat. */
    public void heard(String node) {
        heard(node, List.of());
    }

    /**
     * A node has sent a heartbeat.
     *
     * @param damaged all damaged replicas that the node knows of, its own and others
     */
    public void heard(String node, List<ReplicaDamage> damaged) {
        heard.put(node, nanoTime.getAsLong());
        if (damaged.isEmpty()) {
            damages.remove(node);
        } else {
            damages.put(node, List.copyOf(damaged));
        }
    }

    /** The damaged replicas that nodes reported last. */
    List<ReplicaDamage> damages() {
        return damages.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** Forgets a reported damage because its repair has begun or ended. Nodes that still know of it report it again. */
    void forget(ReplicaDamage damage) {
        damages.replaceAll((node, said) ->
                said.stream().filter(each -> !each.equals(damage)).toList());
    }

    /** The time by which it goes, in nanoseconds. */
    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** How long a node has been silent, as far as this node knows. */
    public Duration silence(String node) {
        return Duration.ofNanos(Math.max(0, nanoTime.getAsLong() - heard.getOrDefault(node, began)));
    }

    /**
     * Whether a node has been silent for twice the time after which it counts as lost: then it probably gets no
     * replacement.
     */
    boolean isLongGone(String node) {
        return silence(node).toNanos() / 2 > grace;
    }

    /** The nodes that take part and have been silent for too long, in the order of their ids. */
    List<String> lost(ClusterState state) {
        return state.nodes().stream()
                .filter(node -> node.state() == ClusterNode.State.UP || node.state() == ClusterNode.State.DRAINING)
                .map(ClusterNode::id)
                .filter(node -> silence(node).toNanos() > grace)
                .toList();
    }
}
