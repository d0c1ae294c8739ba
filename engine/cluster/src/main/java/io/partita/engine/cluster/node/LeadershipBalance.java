package io.partita.engine.cluster.node;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.discovery.NodeUsage;
import io.partita.engine.partitions.catalog.Localities;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Hands the leadership of sets to the members that should have it, so that all nodes lead about equally many, and one that is being
 * drained none. Whoever should lead is first asked whether it is there and has kept up, since a group stands still while it is
 * handed to somebody who does not take it. For one thread at a time.
 */
final class LeadershipBalance {
    /** How many entries of the log a successor may be behind: they are sent to it before it begins. */
    private static final long MOST_BEHIND = 1_000;

    private final NodeIdentity identity;
    private final HostedReplicas hosted;
    private final ClusterView view;
    private final ClusterClient client;
    private final UsageWatch usage;
    private final Map<Integer, SessionPull> pulls = new TreeMap<>();

    LeadershipBalance(
            NodeIdentity identity, HostedReplicas hosted, ClusterView view, ClusterClient client, UsageWatch usage) {
        this.usage = usage;
        this.identity = identity;
        this.hosted = hosted;
        this.view = view;
        this.client = client;
    }

    /** Hands one set over, if there is one to be handed over; returns whether it did. */
    boolean step() {
        ClusterState state = view.state();
        for (Map.Entry<Integer, String> each : leaders(state).entrySet()) {
            HostedReplica group = hosted.group(each.getKey());
            ClusterNode successor = state.node(each.getValue());
            boolean elsewhere = successor != null && !successor.id().equals(identity.name());
            if (group != null
                    && elsewhere
                    && group.group().isLeader()
                    && (mustLeave() || !group.locks().hasHolderOlderThan(HostedReplica.SHORT_TRANSACTION))
                    && handOver(each.getKey(), group, successor)) {
                return true;
            }
        }
        return false;
    }

    /** The leader of a database's home follows its sessions. The leader of the metadata set watches the usage of all nodes for the homes. */
    private Map<Integer, String> leaders(ClusterState state) {
        Map<Integer, String> leaders = PlacementPolicy.leaders(state);
        Localities localities = view.catalog().localities();
        List<Integer> homes = leaders.keySet().stream()
                .filter(id -> localities.databasesIn(id) > 0)
                .toList();
        List<Integer> led = homes.stream().filter(hosted.led()::contains).toList();
        List<ClusterNode> up = state.nodes().stream()
                .filter(node -> node.state() == ClusterNode.State.UP)
                .toList();
        usage.step(up.stream()
                .filter(node -> (view.leads() && !homes.isEmpty())
                        || led.stream().anyMatch(id -> state.set(id).nodes().contains(node.id())))
                .toList());
        pulls.keySet().retainAll(led);
        for (int id : led) {
            Map<String, Long> requests = new TreeMap<>();
            up.stream()
                    .map(ClusterNode::id)
                    .filter(state.set(id).nodes()::contains)
                    .forEach(member -> requests.put(
                            member,
                            usage.all()
                                    .getOrDefault(member, NodeUsage.IDLE)
                                    .requests()
                                    .getOrDefault(id, 0L)));
            leaders.put(
                    id,
                    pulls.computeIfAbsent(id, first -> new SessionPull())
                            .look(requests, identity.name(), leaders.get(id)));
        }
        return leaders;
    }

    /** A node that is being drained cannot wait for the locks of a long transaction. */
    private boolean mustLeave() {
        ClusterNode own = view.state().node(identity.name());
        return own == null || own.state() != ClusterNode.State.UP;
    }

    private boolean handOver(int replicaSetId, HostedReplica group, ClusterNode successor) {
        try {
            HostAndPort address = HostAndPort.parse(successor.registration().messages());
            long applied = view.await(client.applied(address, replicaSetId));
            if (applied + MOST_BEHIND < group.group().appliedEntry()) {
                return false;
            } else if (!group.drainLocks() && !mustLeave()) {
                group.locks().drainFor(Duration.ZERO);
                return false;
            }
            group.group()
                    .transferLeadership(
                            HostAndPort.parse(successor.registration().consensus()));
            return true;
        } catch (StoreException notNow) {
            return false;
        }
    }
}
