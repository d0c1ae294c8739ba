package io.partita.engine.remote.client;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.remote.client.Introduction.NodeLocation;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes that are known, those first that are to be asked first: of the own zone, then those that were named. For one writer at a time. */
final class Neighbourhood {
    /** So that a cluster of hundreds does not cost each of its clients hundreds of clients. */
    private static final int MOST_FOUND = 32;

    private final String zone;
    private final List<NodeClient> named;
    private final Map<NodeClient, String> zones = new HashMap<>();
    private final Map<HostAndPort, NodeClient> found = new HashMap<>();

    /** What the named ones call themselves. */
    private final Map<NodeClient, HostAndPort> aliases = new HashMap<>();

    /** The advertised addresses at which another server answers, as behind a tunnel. They get no request. */
    private final Set<NodeClient> strangers = new HashSet<>();

    /** The advertised addresses at which nobody has answered a probe yet. They get no request either. */
    private final Set<NodeClient> unheard = ConcurrentHashMap.newKeySet();

    private String cluster = "";
    private volatile List<NodeClient> order;
    private volatile Map<String, NodeClient> byOwnAddress = Map.of();

    Neighbourhood(String zone, List<NodeClient> named) {
        this.zone = zone;
        this.named = List.copyOf(named);
        this.order = this.named;
    }

    List<NodeClient> order() {
        return order;
    }

    /** The nodes that get heartbeats: those that get requests, and those that have yet to answer. */
    List<NodeClient> watched() {
        return Stream.concat(order.stream(), unheard.stream()).distinct().toList();
    }

    List<NodeClient> named() {
        return named;
    }

    private static boolean isAt(NodeClient node, HostAndPort address) {
        URI own = Objects.requireNonNull(node.address(), "a node of a cluster has an address");
        return address.host().equals(own.getHost()) && address.port() == own.getPort();
    }

    /**
     * Learns what nodes have said.
     *
     * @param making makes a node of an address that nobody has named
     * @return those that have yet to show that they belong to the cluster
     */
    List<NodeClient> learn(Map<NodeClient, Introduction> introductions, Function<HostAndPort, NodeClient> making) {
        Set<NodeLocation> others = new HashSet<>();
        introductions.forEach((node, introduction) -> {
            NodeLocation own = introduction.own();
            if (own != null) {
                zones.put(node, own.zone());
                if (own.address() != null) {
                    aliases.put(node, own.address());
                }
            }
            others.addAll(introduction.others());
            cluster = introduction.cluster().isEmpty() ? cluster : introduction.cluster();
        });
        List<NodeClient> unconfirmed = new ArrayList<>(strangers);
        for (NodeLocation other : others) {
            HostAndPort address = Objects.requireNonNull(other.address());
            if (!isNamed(address) && !found.containsKey(address) && found.size() < MOST_FOUND) {
                NodeClient node = making.apply(address);
                found.put(address, node);
                unheard.add(node);
                unconfirmed.add(node);
            }
            all().stream().filter(node -> isAt(node, address)).forEach(node -> zones.put(node, other.zone()));
        }
        publish();
        return unconfirmed;
    }

    /** Notes what has answered at the address of a node, and returns whether it may get requests. The URL's own nodes always may. */
    boolean admit(NodeClient node, Introduction introduction) {
        boolean isStranger = !named.contains(node) && introduction.isOutside(cluster);
        boolean hasChanged = isStranger ? strangers.add(node) : strangers.remove(node);
        if (unheard.remove(node) || hasChanged) {
            publish();
        }
        return !isStranger;
    }

    private void publish() {
        order = sorted();
        Map<String, NodeClient> addressed = new HashMap<>();
        found.forEach((address, node) -> addressed.put(address.toString(), node));
        aliases.forEach((node, address) ->
                addressed.merge(address.toString(), node, (one, other) -> named.contains(one) ? one : other));
        addressed.values().removeIf(node -> !getsRequests(node));
        byOwnAddress = addressed;
    }

    /** The node that gives itself an address, or null. A client that has named its zone keeps its sessions there. */
    @Nullable
    NodeClient forSessions(String address) {
        return zone.isEmpty() ? byOwnAddress.get(address) : null;
    }

    private boolean getsRequests(NodeClient node) {
        return !strangers.contains(node) && !unheard.contains(node);
    }

    private boolean isNamed(HostAndPort address) {
        return aliases.containsValue(address) || named.stream().anyMatch(node -> isAt(node, address));
    }

    private List<NodeClient> sorted() {
        List<NodeClient> all = new ArrayList<>(named);
        found.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.comparing(HostAndPort::toString)))
                .filter(entry -> !isNamed(entry.getKey()) && getsRequests(entry.getValue()))
                .forEach(entry -> all.add(entry.getValue()));
        if (zone.isEmpty()) {
            return List.copyOf(all);
        }
        // Stable: within a zone as they were named.
        all.sort(Comparator.comparing(node -> !zone.equals(zones.getOrDefault(node, ""))));
        return List.copyOf(all);
    }

    /** All that there ever were. */
    List<NodeClient> all() {
        List<NodeClient> all = new ArrayList<>(named);
        all.addAll(found.values());
        return all;
    }
}
