package io.partita.engine.cluster.node;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.partitions.capacity.CapacityOptions;
import io.partita.engine.partitions.capacity.CapacityService;
import io.partita.engine.partitions.metadata.ClusterNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;

/** Reports the capacity that the clients of this node have used to all other nodes, so that each has the balance and the history of the whole cluster. */
final class CapacitySharing {
    /** So many reports may wait for one node. Further ones are dropped. */
    private static final int MOST_UNANSWERED = 8;

    private final String node;
    private final ClusterView view;
    private final ClusterClient client;
    private final CapacityService capacity;
    private final Map<String, Semaphore> room = new HashMap<>();

    CapacitySharing(String node, ClusterView view, ClusterClient client, CapacityService capacity) {
        this.node = node;
        this.view = view;
        this.client = client;
        this.capacity = capacity;
    }

    /** Nodes that throttle spend the same units between two reports, so theirs are frequent. */
    static Duration pause(CapacityOptions options) {
        return Duration.ofMillis(options.throttles() ? 200 : 1_000);
    }

    /** Ends a round of metering. It waits for no answer. For one thread. */
    void step() {
        byte[] report = capacity.endRound();
        if (report.length == 0) {
            return;
        }
        for (ClusterNode other : view.state().nodes()) {
            Semaphore free = room.computeIfAbsent(other.id(), id -> new Semaphore(MOST_UNANSWERED));
            if (!other.id().equals(node) && other.state() != ClusterNode.State.LEFT && free.tryAcquire()) {
                client.usedCapacity(HostAndPort.parse(other.registration().messages()), report)
                        .onEnd(free::release);
            }
        }
    }
}
