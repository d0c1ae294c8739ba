package io.partita.engine.cluster.node;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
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

/** Asks all nodes at once how their replicas are, or what their sessions do. Safe for any number of threads. */
final class NodeSurvey {
    /** A person waits for the answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Supplier<ClusterState> state;
    private final ClusterClient client;
    private volatile ActivitySource sessions = ActivitySource.NONE;

    NodeSurvey(Supplier<ClusterState> state, Messenger network, String self) {
        this.state = state;
        this.client = new ClusterClient(network, self, PATIENCE);
    }

    /** Returns a store through which the server of this node takes part in the surveys of sessions. */
    ItemStore offeredBy(ItemStore store) {
        return new ForwardingStore(store) {
            @Override
            public ActivitySource shareActivity(ActivitySource own) {
                sessions = own;
                return NodeSurvey.this::allActivity;
            }
        };
    }

    ActivityReport ownActivity(ActivityRequest request) {
        return sessions.answer(request).with("node", row -> AttributeValue.of(client.node()));
    }

    private ActivityReport allActivity(ActivityRequest request) {
        List<Pending<ActivityReport>> others = state.get().nodes().stream()
                .filter(node ->
                        node.state() != ClusterNode.State.LEFT && !node.id().equals(client.node()))
                .map(node -> client.activity(
                                HostAndPort.parse(node.registration().messages()), request)
                        .recover(silent -> new ActivityReport(
                                List.of(), List.of("the node " + node.id() + " has not answered for its sessions"))))
                .toList();
        return others.stream().map(Pending::get).reduce(ownActivity(request), ActivityReport::plus);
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
