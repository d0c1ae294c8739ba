package io.partita.engine.partitions.partition.moves;

import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.SplitRecord;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stages what a new partition takes over from the one that it was: a partition of this set that was split, or one of
 * another set that has moved here. Items and entries stay in place, because their hashes decide where they lie. Change
 * records stay with the old partition, and the indexes take them in before any change of the new one. The progress of
 * indexes is copied.
 */
public final class PartitionInheritance {
    private final int replicaSetId;
    private final StagedWrites writes;
    private final Statistics statistics;
    private final ChangeLog changes;

    public PartitionInheritance(int replicaSetId, StagedWrites writes, Statistics statistics, ChangeLog changes) {
        this.replicaSetId = replicaSetId;
        this.writes = writes;
        this.statistics = statistics;
        this.changes = changes;
    }

    /**
     * That one partition was another before.
     *
     * @param source as this set kept it: it was hosted here, or on its way here
     * @param descendant the same if it has come here whole; else split from it
     */
    private record Descent(Partition source, Partition descendant) {}

    /**
     * Stages it for all that are hosted here of a table.
     *
     * @param sequence the index of the command by which this set learns of the newer table
     */
    public void stage(long sequence, Table old, Table table) {
        for (Descent descent : descents(old.partitions(), table.partitions())) {
            stageEstimates(sequence, descent);
            copyFills(descent, table);
            if (!table.globalIndexes().isEmpty()) {
                changes.origins().stage(writes.batch(), descent.descendant().id(), origin(sequence, descent.source()));
            }
        }
        for (Index index : table.globalIndexes()) {
            Index before = old.index(index.id());
            if (before != null) {
                for (Descent descent : descents(before.partitions(), index.partitions())) {
                    stageEstimates(sequence, descent);
                    copyProgress(descent);
                }
            }
        }
        removeMoves(old.partitions(), table.partitions());
        for (Index index : old.globalIndexes()) {
            Index now = table.index(index.id());
            if (now != null) {
                removeMoves(index.partitions(), now.partitions());
            }
        }
    }

    private List<Descent> descents(PartitionMap old, PartitionMap now) {
        Set<Integer> known = old.partitions().stream().map(Partition::id).collect(Collectors.toSet());
        List<Descent> descents = new ArrayList<>();
        for (Partition partition : now.partitions()) {
            Partition source = old.owner(partition.range().start());
            if (partition.replicaSetId() == replicaSetId
                    && partition.continues(source, replicaSetId)
                    && !known.contains(partition.id())) {
                descents.add(new Descent(source, partition));
            }
        }
        return descents;
    }

    /** Both count as one until a count separates them. */
    private void stageEstimates(long sequence, Descent descent) {
        int source = descent.source().idIn(replicaSetId);
        int descendant = descent.descendant().id();
        if (source != descendant) {
            SplitRecord splitRecord = new SplitRecord(source, sequence);
            statistics.estimates().stage(writes.batch(), source, splitRecord);
            statistics.estimates().stage(writes.batch(), descendant, splitRecord);
        }
    }

    private void copyFills(Descent descent, Table table) {
        for (Index index : table.globalIndexes()) {
            byte[] cursor =
                    writes.get(SystemKeys.fill(index.id(), descent.source().id()));
            if (cursor != null) {
                writes.batch()
                        .put(SystemKeys.fill(index.id(), descent.descendant().id()), cursor);
            }
        }
    }

    /**
     * What the changes must wait for. The indexes have taken in all changes of a partition that has moved here. But
     * entries that were read from it to fill an index may still be on their way.
     */
    private SplitRecord origin(long sequence, Partition source) {
        return source.replicaSetId() == replicaSetId
                ? new SplitRecord(source.id(), sequence)
                : new SplitRecord(source.id(), move(source).sequence());
    }

    private MoveState move(Partition source) {
        return MoveState.decode(writes.get(SystemKeys.move(source.idIn(replicaSetId))));
    }

    private void copyProgress(Descent descent) {
        int from = descent.source().idIn(replicaSetId);
        int to = descent.descendant().id();
        if (from != to) {
            writes.range(SystemKeys.allProgress(from)).forEach((key, row) -> {
                int source = SystemKeys.lastId(key);
                writes.batch().put(SystemKeys.progress(to, source), row);
            });
        }
    }

    /** What has come is no longer on its way. */
    private void removeMoves(PartitionMap old, PartitionMap now) {
        for (Partition source : old.partitions()) {
            boolean wasComing = source.replicaSetId() != replicaSetId && source.isKeptBy(replicaSetId);
            if (wasComing && now.owner(source.range().start()).replicaSetId() == replicaSetId) {
                writes.batch().delete(SystemKeys.move(source.idIn(replicaSetId)));
            }
        }
    }
}
