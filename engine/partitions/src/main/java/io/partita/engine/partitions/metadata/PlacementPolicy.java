package io.partita.engine.partitions.metadata;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Which nodes a replica set gets, and which replica sets a table. The same answer for the same state, whoever asks.
 *
 * <p>A cluster has as many replica sets beside set 0 as nodes that store, so that each leads one of them and is a member of
 * about three. Nodes that are members of a set together are preferred for other sets, because the fewer different triples
 * there are, the less likely it is that three nodes which fail at once are a whole set (Cidon et al., "Copysets", USENIX ATC
 * 2013).
 */
public final class PlacementPolicy {

    private PlacementPolicy() {}

    /** How many replica sets that host partitions a cluster should have; 0 as long as it has fewer than three nodes. */
    public static int dataSets(ClusterState state) {
        long hosts = state.nodes().stream().filter(ClusterNode::canHost).count();
        return hosts < ReplicaSetMembers.SIZE ? 0 : Math.toIntExact(hosts);
    }

    /**
     * How many replica sets that host partitions a cluster can use. Nodes that are down or drained count, because they come back, and those that
     * have left do not.
     */
    public static int mostDataSets(ClusterState state) {
        return Math.max(ReplicaSetMembers.SIZE, Math.toIntExact(remaining(state).count()));
    }

    /** The nodes that store and have not left. */
    private static Stream<ClusterNode> remaining(ClusterState state) {
        return state.nodes().stream()
                .filter(node -> node.state() != ClusterNode.State.LEFT
                        && node.registration().stores());
    }

    /**
     * The members of a new replica set: three nodes in distinct zones, or in all zones if the cluster has fewer.
     *
     * @throws StoreException UNAVAILABLE if there are none
     */
    public static List<String> membersOfNewSet(ClusterState state) {
        return completed(state, List.of());
    }

    /**
     * Who should take a member's place in a replica set.
     *
     * @throws StoreException UNAVAILABLE if nobody can
     */
    public static String replacement(ClusterState state, ReplicaSetMembers set, String gone) {
        List<ClusterNode> others = new ArrayList<>();
        for (String id : set.nodes()) {
            ClusterNode node = state.node(id);
            if (node != null && !id.equals(gone)) {
                others.add(node);
            }
        }
        return next(state, others, Set.of(gone)).id();
    }

    /** Finds a member whose place a node with at least two sets fewer can take. The first nodes of a grown cluster are in more sets than the others. */
    public static Optional<Work.ReplaceMember> relief(ClusterState state) {
        if (!remaining(state).allMatch(ClusterNode::canHost)) {
            return Optional.empty();
        }
        return state.sets().stream()
                .filter(set ->
                        set.id() != ClusterState.METADATA_SET_ID && set.state() == ReplicaSetMembers.State.ACTIVE)
                .flatMap(set -> set.nodes().stream()
                        .filter(member -> memberships(state, state.node(member)) > ReplicaSetMembers.SIZE)
                        .flatMap(member -> relief(state, set, member).stream()))
                .findFirst();
    }

    private static Optional<Work.ReplaceMember> relief(ClusterState state, ReplicaSetMembers set, String member) {
        try {
            return Optional.of(replacement(state, set, member))
                    .filter(other ->
                            memberships(state, state.node(member)) - memberships(state, state.node(other)) >= 2)
                    .map(other -> new Work.ReplaceMember(set.id(), member, other));
        } catch (StoreException aloneInItsZone) {
            return Optional.empty();
        }
    }

    /**
     * The members that a replica set should have which has too few.
     *
     * @throws StoreException UNAVAILABLE if there are not enough nodes
     */
    public static List<String> completed(ClusterState state, ReplicaSetMembers set) {
        return completed(
                state,
                state.nodes().stream()
                        .filter(node -> set.nodes().contains(node.id()))
                        .toList());
    }

    private static List<String> completed(ClusterState state, List<ClusterNode> known) {
        List<ClusterNode> members = new ArrayList<>(known);
        while (members.size() < ReplicaSetMembers.SIZE) {
            members.add(next(state, members, Set.of()));
        }
        return members.stream().map(ClusterNode::id).sorted().toList();
    }

    private static ClusterNode next(ClusterState state, List<ClusterNode> members, Set<String> excluded) {
        Set<String> zones = new HashSet<>();
        Set<String> taken = new HashSet<>(excluded);
        members.forEach(member -> {
            zones.add(member.zone());
            taken.add(member.id());
        });
        boolean otherZones = members.size() < zonesToUse(state);
        return state.nodes().stream()
                .filter(node -> node.canHost() && !taken.contains(node.id()))
                .filter(node -> !otherZones || !zones.contains(node.zone()))
                .min(Comparator.comparingInt((ClusterNode node) -> memberships(state, node))
                        .thenComparingInt(node -> -sharedSets(state, node, members))
                        .thenComparing(ClusterNode::id))
                .orElseThrow(() -> missing(state, otherZones, excluded));
    }

    /** Three, or as many as there are nodes in that have not left. */
    private static int zonesToUse(ClusterState state) {
        long zones = remaining(state).map(ClusterNode::zone).distinct().count();
        return (int) Math.min(zones, ReplicaSetMembers.SIZE);
    }

    private static int memberships(ClusterState state, ClusterNode node) {
        return (int) state.setsOf(node.id()).stream()
                .filter(set -> set.id() != ClusterState.METADATA_SET_ID)
                .count();
    }

    private static int sharedSets(ClusterState state, ClusterNode node, List<ClusterNode> members) {
        return (int) state.setsOf(node.id()).stream()
                .filter(set -> members.stream().anyMatch(member -> set.nodes().contains(member.id())))
                .count();
    }

    private static StoreException missing(ClusterState state, boolean otherZones, Set<String> excluded) {
        List<String> up = state.nodes().stream()
                .filter(node -> node.canHost() && !excluded.contains(node.id()))
                .map(node -> node.id() + " in zone " + node.zone())
                .toList();
        return new StoreException(
                ErrorCode.UNAVAILABLE,
                "A replica set needs " + ReplicaSetMembers.SIZE
                        + " running nodes with the role storage"
                        + (otherZones ? ", in different zones" : "") + "; "
                        + (excluded.isEmpty() ? "" : "without " + String.join(", ", excluded) + " ") + "there are "
                        + up.size() + ": " + up
                        + ". Start more nodes, or bring back those that are down.");
    }

    /**
     * Where the partitions of a new table or index go: those replica sets first that host the fewest of spread tables.
     *
     * @throws StoreException UNAVAILABLE if no set takes partitions
     */
    public static Placement ofNewPartitions(ClusterState state, Catalog catalog) {
        Map<Integer, Integer> hosted = countsOf(catalog.partitions().values().stream()
                .filter(place -> !place.table().locality().isColocated())
                .toList());
        List<Integer> sets = state.sets().stream()
                .filter(set ->
                        set.id() != ClusterState.METADATA_SET_ID && set.state() == ReplicaSetMembers.State.ACTIVE)
                .map(ReplicaSetMembers::id)
                .sorted(Comparator.comparingInt((Integer replicaSetId) -> hosted.getOrDefault(replicaSetId, 0))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        ReplicaSetMembers metadata = state.set(ClusterState.METADATA_SET_ID);
        if (sets.isEmpty() && metadata != null && metadata.nodes().size() == 1) {
            // As long as there are not enough nodes for others, whoever founded the cluster hosts everything.
            return Placement.EMBEDDED;
        } else if (sets.isEmpty()) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "The cluster cannot take tables yet: it is being founded, which needs " + ReplicaSetMembers.SIZE
                            + " nodes");
        }
        return new Placement(sets);
    }

    /** How many partitions each set hosts or is getting, of tables and of global indexes. */
    public static Map<Integer, Integer> partitionsByReplicaSet(Catalog catalog) {
        return countsOf(catalog.partitions().values());
    }

    private static Map<Integer, Integer> countsOf(Collection<PartitionPlace> places) {
        Map<Integer, Integer> counts = new TreeMap<>();
        for (PartitionPlace place : places) {
            Partition partition = place.partition();
            counts.merge(partition.replicaSetId(), 1, Integer::sum);
            if (partition.relocation() != null) {
                counts.merge(partition.relocation().to(), 1, Integer::sum);
            }
        }
        return counts;
    }

    /** Which member should lead each replica set, so that nodes that are up lead about equally many. */
    public static Map<Integer, String> leaders(ClusterState state) {
        Map<Integer, String> leaders = new TreeMap<>();
        Map<String, Integer> led = new HashMap<>();
        for (ReplicaSetMembers set : state.sets()) {
            if (set.state() == ReplicaSetMembers.State.RETIRED) {
                continue;
            }
            set.nodes().stream()
                    .filter(id -> {
                        ClusterNode node = state.node(id);
                        return node != null && node.state() == ClusterNode.State.UP;
                    })
                    .min(Comparator.comparingInt((String id) -> led.getOrDefault(id, 0))
                            .thenComparing(Comparator.naturalOrder()))
                    .ifPresent(id -> {
                        leaders.put(set.id(), id);
                        led.merge(id, 1, Integer::sum);
                    });
        }
        return leaders;
    }
}
