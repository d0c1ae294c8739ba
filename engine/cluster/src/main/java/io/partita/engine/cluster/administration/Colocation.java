package io.partita.engine.cluster.administration;

import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Locality;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.PlacementPolicy;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.Work;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Gathers the partitions of colocated tables, and lets tables leave a home that has become too small. {@link Rebalance} spreads those. For one thread. */
final class Colocation {

    /** A home holds as much as so many full partitions. */
    private static final int FULL_PARTITIONS = 4;

    private final Metadata metadata;
    private final KnownLoads loads;
    private final SplitPolicy splits;
    private final Saturation saturation;

    /** The versions of the catalog and the cluster at which everything was in its place. */
    private List<Long> settled = List.of();

    Colocation(Metadata metadata, KnownLoads loads, SplitPolicy splits, Saturation saturation) {
        this.metadata = metadata;
        this.loads = loads;
        this.splits = splits;
        this.saturation = saturation;
    }

    /** Follows the options of tables and the retirement of homes, and begins the next move. Returns whether it has changed anything. */
    boolean gather() {
        ClusterState state = metadata.state();
        Catalog catalog = metadata.catalog();
        List<Long> versions = List.of(catalog.version(), state.version());
        if (catalog.tables().isEmpty() || versions.equals(settled)) {
            return false;
        }
        Placement open = PlacementPolicy.ofNewPartitions(state, catalog);
        for (Table table : catalog.tables()) {
            Locality wanted = catalog.localities().wanted(table, open);
            if (!wanted.equals(table.locality()) && !catalog.forks().concern(table)) {
                locate(table, wanted);
                return true;
            }
        }
        Optional<PartitionPlace> stray =
                state.tasks().stream().anyMatch(task -> task.work() instanceof Work.MovePartition)
                        ? Optional.empty()
                        : stray(catalog);
        stray.ifPresentOrElse(
                place -> metadata.change(new MetadataCommand.AddTask(
                        state.nextTask(),
                        new Work.MovePartition(
                                place.partition().id(),
                                place.partition().replicaSetId(),
                                place.table().locality().home()))),
                () -> settled = versions);
        return stray.isPresent();
    }

    private static Optional<PartitionPlace> stray(Catalog catalog) {
        return catalog.partitions().values().stream()
                .filter(place -> place.table().locality().isColocated()
                        && place.partition().replicaSetId()
                                != place.table().locality().home())
                .filter(place -> !catalog.forks().concern(place.table()))
                .findFirst();
    }

    private void locate(Table table, Locality locality) {
        metadata.change(new CatalogCommand.LocateTable(table.id(), table.version(), locality));
    }

    /** Lets the largest table leave a full home, and the busiest tables a saturated one. Returns whether any has left. */
    boolean relieve() {
        ClusterState state = metadata.state();
        Catalog catalog = metadata.catalog();
        boolean hasLeft = false;
        for (ReplicaSetMembers set : state.sets()) {
            if (set.id() != ClusterState.METADATA_SET_ID && catalog.localities().databasesIn(set.id()) > 0) {
                Map<Table, Long> bytes = sums(catalog, set.id(), loads::bytes);
                if (total(bytes) / FULL_PARTITIONS > splits.maxBytes()) {
                    hasLeft |= dismiss(catalog, bytes, 1, Locality.Cause.SIZE);
                } else if (saturation.hasLasted(state, set)) {
                    Map<Table, Long> units = sums(catalog, set.id(), loads::units);
                    hasLeft |= total(units) >= ReplicaSetLoad.STEP
                            && dismiss(catalog, units, total(units) / 2, Locality.Cause.LOAD);
                }
            }
        }
        return hasLeft;
    }

    /** Evens out the memberships of nodes, one at a time. That copies whole replicas, so it waits until load has made a table leave. */
    boolean shareSets() {
        ClusterState state = metadata.state();
        boolean isDue = state.tasks().isEmpty()
                && metadata.catalog().tables().stream()
                        .anyMatch(table -> table.locality().cause() == Locality.Cause.LOAD);
        Optional<Work.ReplaceMember> relief = isDue ? PlacementPolicy.relief(state) : Optional.empty();
        relief.ifPresent(work -> metadata.change(new MetadataCommand.AddTask(state.nextTask(), work)));
        return relief.isPresent();
    }

    /** Measures the tables that may leave a home, each with its indexes and guards. */
    private static Map<Table, Long> sums(Catalog catalog, int home, ToLongFunction<PartitionPlace> measure) {
        Map<Table, Long> sums = new LinkedHashMap<>();
        Locality unpinned = new Locality(home, Locality.Cause.NEW);
        for (PartitionPlace place : catalog.partitions().values()) {
            Table main = catalog.localities().mainOf(place.table());
            if (main.locality().equals(unpinned) && !main.isFork()) {
                sums.merge(main, measure.applyAsLong(place), Long::sum);
            }
        }
        return sums;
    }

    private static long total(Map<Table, Long> sums) {
        return sums.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Lets the greatest tables leave until they add up to an amount. It stops at one that a draft has. */
    private boolean dismiss(Catalog catalog, Map<Table, Long> sums, long amount, Locality.Cause cause) {
        long gone = 0;
        for (Table table : sums.keySet().stream()
                .sorted(Comparator.comparing(sums::get, Comparator.reverseOrder()))
                .toList()) {
            if (gone >= amount || catalog.forks().concern(table)) {
                break;
            }
            locate(table, Locality.spread(cause));
            gone += sums.get(table);
        }
        return gone > 0;
    }
}
