package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects ranges of tables and indexes by the replica sets that host them. For one thread. */
public final class SetRanges {

    private final Map<Integer, List<KeyRange>> ranges = new TreeMap<>();

    /** Adds all of a table or index. Neighbouring partitions of one set become one range. */
    public void addAll(Keyspace keyspace, PartitionMap map) {
        List<Partition> partitions = map.partitions();
        int first = 0;
        for (int i = 0; i < partitions.size(); i++) {
            Partition partition = partitions.get(i);
            if (i + 1 == partitions.size() || partitions.get(i + 1).replicaSetId() != partition.replicaSetId()) {
                add(
                        partition.replicaSetId(),
                        keyspace.range(new HashRange(
                                partitions.get(first).range().start(),
                                partition.range().end())));
                first = i + 1;
            }
        }
    }

    /** Adds a range of one partition key. */
    public void add(PartitionMap map, KeyRange range) {
        if (!range.isEmpty()) {
            add(map.owner(range.from()).replicaSetId(), range);
        }
    }

    private void add(int replicaSetId, KeyRange range) {
        ranges.computeIfAbsent(replicaSetId, unused -> new ArrayList<>()).add(range);
    }

    public Map<Integer, KeyRanges> bySet() {
        Map<Integer, KeyRanges> sets = new TreeMap<>();
        ranges.forEach((replicaSetId, own) -> sets.put(replicaSetId, KeyRanges.of(own)));
        return sets;
    }
}
