package io.partita.faults.world;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Relocation;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.CatalogCommand.AdvanceMove;
import io.partita.engine.partitions.command.CatalogCommand.MovePartition;
import io.partita.engine.partitions.command.CatalogCommand.MoveStep;
import io.partita.engine.partitions.command.CatalogCommand.SplitPartition;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.faults.consensus.SimulatedSets;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Splits partitions of a table and of its indexes, and moves them to other sets, while they are written to. */
public final class MapMaker {
    private static final Duration LULL = Duration.ofMillis(200);
    private static final int MOST_PARTITIONS = 24;

    private final WorldCluster cluster;
    private final Random random;
    private final String name;

    public MapMaker(WorldCluster cluster, String name) {
        this.name = name;
        this.cluster = cluster;
        this.random = cluster.network().scheduler().random();
    }

    public void use(int changes) {
        Scheduler scheduler = cluster.network().scheduler();
        for (int i = 0; i < changes; i++) {
            scheduler.pause(scheduler.about(LULL));
            try {
                scheduler.note("change of the map", new Asking<>(cluster, cluster.anySite(), this::change).answer());
            } catch (StoreException e) {
                if (e.code() == ErrorCode.INTERNAL || e.code() == ErrorCode.CORRUPTION) {
                    throw new AssertionError("A change of the map failed", e);
                }
                scheduler.note("change of the map: " + e.code());
            }
        }
    }

    private String change(NodeProcess process) {
        Table table = process.catalog().table(name);
        CatalogCommand change = table == null ? null : next(process.state(), table);
        if (change == null) {
            return "none";
        }
        process.changeCatalog(change);
        return change.toString();
    }

    /** Any hash of a partition. An ordered table is mostly split at a key that its clients use. */
    private @Nullable KeyPosition splitOf(Table table, Partition partition) {
        HashRange range = partition.range();
        List<KeyPosition> keys = table.key().ordered() ? keysIn(table, partition) : List.of();
        if (!keys.isEmpty()) {
            return keys.get(random.nextInt(keys.size()));
        }
        long width = range.last() - range.first();
        return width == 0 ? null : KeyPosition.of(range.first() + 1 + Long.remainderUnsigned(random.nextLong(), width));
    }

    private static List<KeyPosition> keysIn(Table table, Partition partition) {
        Keyspace keyspace = table.globalIndexes().stream()
                .filter(index -> index.partitions().partitions().contains(partition))
                .map(Index::keyspace)
                .findAny()
                .orElse(table.items());
        return ListItems.names().stream()
                .map(list -> keyspace.positionOf(AttributeValue.of(list)))
                .filter(partition.range()::isDividedBy)
                .toList();
    }

    private @Nullable CatalogCommand next(ClusterState state, Table table) {
        List<PartitionMap> maps = new ArrayList<>(List.of(table.partitions()));
        for (Index index : table.globalIndexes()) {
            maps.add(index.partitions());
        }
        List<Partition> partitions = maps.get(random.nextInt(maps.size())).partitions();
        Partition partition = partitions.get(random.nextInt(partitions.size()));
        Relocation relocation = partition.relocation();
        if (relocation != null) {
            return random.nextInt(4) > 0
                    ? null
                    : new AdvanceMove(partition.id(), relocation.version(), MoveStep.ABANDON);
        } else if (random.nextInt(3) == 0 && partitions.size() < MOST_PARTITIONS) {
            KeyPosition at = splitOf(table, partition);
            return at == null ? null : new SplitPartition(table.id(), partition.id(), at, table.version());
        }
        List<Integer> others = state.sets().stream()
                .filter(set -> set.state() == ReplicaSetMembers.State.ACTIVE && set.id() != SimulatedSets.METADATA)
                .map(ReplicaSetMembers::id)
                .filter(id -> id != partition.replicaSetId())
                .toList();
        return others.isEmpty()
                ? null
                : new MovePartition(
                        partition.id(), partition.replicaSetId(), others.get(random.nextInt(others.size())));
    }
}
