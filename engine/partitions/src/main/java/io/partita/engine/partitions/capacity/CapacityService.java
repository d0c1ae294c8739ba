package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.capacity.CapacityTotals;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.HotKey;
import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.api.capacity.PartitionUse;
import io.partita.engine.api.table.PlacementOption;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The capacity of the tables of one process. Its host calls {@link #endRound} at least once a second while it {@link #isNeeded}. Safe for any number of threads. */
public final class CapacityService implements Capacity {
    /** How many hot keys a table has at most. */
    private static final int HOT_KEYS = 100;

    final Admission admission;
    final QuotaCheck quotas;
    private final CapacityContext context;
    private final CapacityAccounts accounts;
    private final CapacityControl control;
    private final Runnable onNeed;

    /** @param onNeed called when {@link #isNeeded} may have become true; must not block */
    public CapacityService(CapacityContext context, Runnable onNeed) {
        this.context = context;
        this.onNeed = onNeed;
        this.accounts = new CapacityAccounts(context, onNeed);
        this.admission = new Admission(context.catalog(), accounts);
        this.quotas = new QuotaCheck(context);
        this.control = new CapacityControl(context, accounts);
    }

    /** Whether a table is in use, scales, or waits for partitions. */
    public boolean isNeeded() {
        return !accounts.isEmpty()
                || context.catalog().catalog().tables().stream().anyMatch(control::concerns);
    }

    TableDescription afterChange(TableDescription changed) {
        Table table = context.catalog().catalog().table(changed.name());
        if (table != null && control.concerns(table)) {
            onNeed.run();
        }
        return changed;
    }

    /** Ends a round of metering, and returns the report for the other nodes; no bytes if there is nothing to report. For one thread. */
    public byte[] endRound() {
        List<UsageReport> reports = accounts.endRound();
        return reports.isEmpty() ? new byte[0] : UsageReport.encode(reports);
    }

    /**
     * Takes the report of another node.
     *
     * @throws StoreException CORRUPTION if it is none
     */
    public void add(byte[] report) {
        UsageReport.decode(report).forEach(accounts::add);
    }

    /** Scales and splits what is due. For one thread of one process of the database. */
    public void adapt() {
        control.step();
    }

    static Stream<Dimension> dimensions(Table table) {
        return table.definition().capacityHolders().stream()
                .flatMap(index -> Stream.of(Direction.values()).map(direction -> new Dimension(index, direction)));
    }

    private Table table(String name) {
        Table table = context.catalog().refreshed().table(name);
        if (table == null) {
            throw CatalogRefusals.noTable(name);
        }
        return table;
    }

    @Override
    public CapacityReport describe(String name) {
        Table table = table(name);
        return new CapacityReport(
                table.definition().settings().capacity(),
                dimensions(table).collect(Collectors.toMap(dimension -> dimension, dimension -> {
                    CapacityAccount account = accounts.find(table, dimension);
                    return account == null ? CapacityReport.Usage.NONE : account.meter.lastMinute();
                })));
    }

    @Override
    public List<HotKey> hotKeys(String name) {
        Table table = table(name);
        return dimensions(table)
                .map(dimension -> accounts.find(table, dimension))
                .filter(Objects::nonNull)
                .flatMap(account -> account.meter.hotKeys().stream()
                        .map(use -> new HotKey(account.dimension, use.key(), use.units(), use.refusals())))
                .sorted(Comparator.comparingDouble(key -> -key.units() - key.throttled()))
                .limit(HOT_KEYS)
                .toList();
    }

    @Override
    public List<PartitionUse> partitions(String name) {
        Table table = table(name);
        return dimensions(table)
                .flatMap(dimension -> {
                    PartitionMap map = table.partitionsOf(dimension.index());
                    CapacityAccount account = accounts.find(table, dimension);
                    double[] rates =
                            account == null ? new double[map.partitions().size()] : account.heat.rates(map);
                    return IntStream.range(0, rates.length).mapToObj(i -> {
                        Partition partition = map.partitions().get(i);
                        // A refund can arrive when its charge is no longer counted.
                        return new PartitionUse(
                                dimension,
                                partition.id(),
                                partition.range().first(),
                                partition.range().last(),
                                partition.replicaSetId(),
                                Math.max(0, rates[i]),
                                placementOf(table),
                                isInOnlySet(table)
                                        ? "the store has one replica set"
                                        : table.locality().cause().words());
                    });
                })
                .toList();
    }

    @Override
    public List<NodeReport> nodes() {
        return context.nodes().get();
    }

    @Override
    public CapacityTotals totals() {
        return new CapacityTotals(
                Stream.of(Direction.values()).collect(Collectors.toMap(direction -> direction, accounts::used)),
                Stream.of(Direction.values()).collect(Collectors.toMap(direction -> direction, admission::refused)),
                control.increases.sum(),
                control.decreases.sum(),
                control.splits.sum());
    }

    boolean throttles() {
        return context.options().throttles();
    }

    private static boolean isInOnlySet(Table table) {
        return table.allReplicaSetIds().equals(Set.copyOf(Placement.EMBEDDED.sets()));
    }

    private static String placementOf(Table table) {
        if (isInOnlySet(table) || table.isGatheredIn(table.locality().home())) {
            return PlacementOption.COLOCATED.text();
        }
        return table.locality().isColocated() ? "gathering" : PlacementOption.SPREAD.text();
    }
}
