package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.engine.messaging.Messenger;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Asks all nodes at once how their replicas are. Safe for any number of threads. */
final class NodeSurvey {
    /** A person waits for the answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Supplier<ClusterState> state;
    private final ClusterClient client;

    NodeSurvey(Supplier<ClusterState> state, Messenger network, String self) {
        this.state = state;
        this.client = new ClusterClient(network, self, PATIENCE);
    }

    List<NodeReport> reports() {
        ClusterState known = state.get();
        Map<ClusterNode, Pending<List<ReplicaStatus>>> answers = new LinkedHashMap<>();
        for (ClusterNode node : known.nodes()) {
            if (node.state() != ClusterNode.State.LEFT) {
                answers.put(
                        node,
                        client.replicas(HostAndPort.parse(node.registration().messages())));
            }
        }
        return answers.entrySet().stream()
                .map(answer -> report(known, answer.getKey(), answer.getValue()))
                .toList();
    }

    private static NodeReport report(ClusterState known, ClusterNode node, Pending<List<ReplicaStatus>> answer) {
        List<ReplicaStatus> replicas = List.of();
        String problem;
        try {
            replicas = answer.get();
            problem = replicas.stream()
                    .filter(replica -> !replica.failure().isEmpty())
                    .map(replica ->
                            "the replica of set " + replica.replicaSetId() + " has stopped: " + replica.failure())
                    .collect(Collectors.joining("; "));
        } catch (StoreException silent) {
            problem = "does not answer";
        }
        List<Integer> leads = replicas.stream()
                .filter(ReplicaStatus::leads)
                .map(ReplicaStatus::replicaSetId)
                .sorted()
                .toList();
        List<Integer> follows = known.setsOf(node.id()).stream()
                .map(ReplicaSetMembers::id)
                .filter(id -> !leads.contains(id))
                .sorted()
                .toList();
        return new NodeReport(
                node.id(),
                node.zone(),
                node.state().name().toLowerCase(Locale.ROOT),
                node.registration().messages(),
                leads,
                follows,
                problem);
    }
}
