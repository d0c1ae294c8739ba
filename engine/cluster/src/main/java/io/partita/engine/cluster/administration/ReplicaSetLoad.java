package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.ReplicaSetMembers.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a replica set hosts.
 *
 * @param replicaSetId the id of the set
 * @param demand what all its partitions are asked for, in the steps of {@link Hosted}
 * @param ofNodes for each of its nodes, how many partitions of each table or index that node has in all its sets
 */
record ReplicaSetLoad(int replicaSetId, List<Hosted> partitions, long demand, List<Map<Integer, Long>> ofNodes) {
    /** Write units a second that are a step: less is no reason to move anything. */
    static final int STEP = 100;

    ReplicaSetLoad {
        partitions = List.copyOf(partitions);
    }

    /**
     * A partition that a set hosts.
     *
     * @param keyspace the id of its table or index
     * @param demand what it is asked for, in steps
     */
    record Hosted(int id, int keyspace, long demand, long bytes) {}

    /** What the sets that take partitions host of spread tables, in the order of their ids. */
    static List<ReplicaSetLoad> all(ClusterState state, Catalog catalog, KnownLoads loads) {
        Map<Integer, List<Hosted>> hosted = new TreeMap<>();
        for (ReplicaSetMembers set : state.sets()) {
            if (set.id() != 0 && set.state() == State.ACTIVE) {
                hosted.put(set.id(), new ArrayList<>());
            }
        }
        for (PartitionPlace place : catalog.partitions().values()) {
            List<Hosted> partitions = hosted.get(place.partition().replicaSetId());
            if (partitions != null && !place.table().locality().isColocated()) {
                partitions.add(new Hosted(
                        place.partition().id(),
                        place.keyspace().id(),
                        (loads.units(place) + STEP / 2) / STEP,
                        loads.bytes(place)));
            }
        }
        Map<String, Map<Integer, Long>> byNode = new HashMap<>();
        hosted.forEach((id, partitions) -> state.set(id).nodes().forEach(node -> {
            Map<Integer, Long> counts = byNode.computeIfAbsent(node, first -> new HashMap<>());
            partitions.forEach(partition -> counts.merge(partition.keyspace(), 1L, Long::sum));
        }));
        return hosted.entrySet().stream()
                .map(each -> new ReplicaSetLoad(
                        each.getKey(),
                        each.getValue(),
                        each.getValue().stream().mapToLong(Hosted::demand).sum(),
                        state.set(each.getKey()).nodes().stream()
                                .map(byNode::get)
                                .toList()))
                .toList();
    }

    int count() {
        return partitions.size();
    }

    /** How many partitions it hosts of a table or index. */
    long countOf(int keyspace) {
        return partitions.stream()
                .filter(partition -> partition.keyspace() == keyspace)
                .count();
    }

    long replicasOfNodes() {
        return ofNodes.stream()
                .flatMap(counts -> counts.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    long replicasOfNodes(int keyspace) {
        return ofNodes.stream()
                .mapToLong(counts -> counts.getOrDefault(keyspace, 0L))
                .sum();
    }
}
