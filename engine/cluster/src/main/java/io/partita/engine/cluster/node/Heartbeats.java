package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.administration.HeartbeatWatch;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.discovery.ClusterKnowledge;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tells those who have the metadata that this process lives and which replicas are damaged, and learns from them what has changed. */
final class Heartbeats {
    private final String node;
    private final ClusterView view;
    private final ClusterClient client;
    private final Supplier<List<HostAndPort>> others;
    private final HeartbeatWatch watch;
    private final DamagedReplicas damagedReplicas;

    /** Those that have not answered yet, who are not asked again before. */
    private final Set<HostAndPort> asked = ConcurrentHashMap.newKeySet();

    Heartbeats(
            String node,
            ClusterView view,
            ClusterClient client,
            Supplier<List<HostAndPort>> others,
            HeartbeatWatch watch,
            DamagedReplicas damagedReplicas) {
        this.node = node;
        this.view = view;
        this.client = client;
        this.others = others;
        this.watch = watch;
        this.damagedReplicas = damagedReplicas;
    }

    /** Waits for nobody. */
    void give() {
        List<ReplicaDamage> damaged = damagedReplicas.all(view.state());
        watch.heard(node, damaged);
        for (HostAndPort other : others.get()) {
            if (asked.add(other)) {
                Pending<ClusterKnowledge> answer = client.heartbeat(other, view.knowledge(), damaged);
                answer.onEnd(() -> learn(other, answer));
            }
        }
    }

    private void learn(HostAndPort other, Pending<ClusterKnowledge> answer) {
        try {
            view.learn(answer.get());
        } catch (StoreException unanswered) {
            // The next heartbeat asks again.
        } finally {
            asked.remove(other);
        }
    }
}
