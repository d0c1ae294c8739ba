package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.discovery.NodeUsage;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;

/** Measures how busy this node is, and asks the others. One thread takes its steps; any thread may look. */
final class UsageWatch {

    private final DoubleSupplier processorLoad;
    private final ClusterClient client;
    private final Map<Integer, LongAdder> requests = new ConcurrentHashMap<>();
    private volatile NodeUsage own = NodeUsage.IDLE;
    private volatile Map<String, NodeUsage> answered = Map.of();
    private Map<String, NodeUsage> arriving = Map.of();

    UsageWatch(DoubleSupplier processorLoad, ClusterClient client) {
        this.processorLoad = processorLoad;
        this.client = client;
    }

    /** The same replica sets for a router whose requests count. */
    ReplicaSets counting(ReplicaSets sets) {
        return new ReplicaSets() {
            @Override
            public ReplicaSet set(int id) {
                ReplicaSet set = sets.set(id);
                requests.computeIfAbsent(id, first -> new LongAdder()).increment();
                return set;
            }

            @Override
            public List<Pending<Boolean>> check(Map<Integer, ReadCheck> checks) {
                return sets.check(checks);
            }

            @Override
            public boolean confirm(Map<Integer, ReadCheck> checks, boolean mayShare) {
                return sets.confirm(checks, mayShare);
            }
        };
    }

    NodeUsage own() {
        return own;
    }

    /** The nodes that have answered between the last two steps, by id. */
    Map<String, NodeUsage> all() {
        return answered;
    }

    /** Ends a period of measuring, and asks some nodes without waiting for them. */
    void step(List<ClusterNode> asked) {
        Map<Integer, Long> counts = new TreeMap<>();
        requests.forEach((id, count) -> counts.put(id, count.sumThenReset()));
        own = new NodeUsage((int) Math.max(0, 100 * processorLoad.getAsDouble()), counts);
        answered = new TreeMap<>(arriving);
        Map<String, NodeUsage> answers = new ConcurrentHashMap<>(Map.of(client.node(), own));
        arriving = answers;
        for (ClusterNode node : asked) {
            if (!node.id().equals(client.node())) {
                Pending<Optional<NodeUsage>> answer = client.usage(
                                HostAndPort.parse(node.registration().messages()))
                        .map(Optional::of)
                        .recover(silent -> Optional.empty());
                answer.onEnd(() -> answer.get().ifPresent(usage -> answers.put(node.id(), usage)));
            }
        }
    }
}
