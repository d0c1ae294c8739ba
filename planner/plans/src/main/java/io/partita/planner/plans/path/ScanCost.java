package io.partita.planner.plans.path;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a scan is expected to cost if it reads everything, whatever stops it earlier.
 *
 * @param units read units, those for the items of index entries included if the scan fetches them
 * @param minute the read units that are provisioned for a minute of what is scanned, or null if it is paid for by the
 *     request
 */
public record ScanCost(double units, double items, @Nullable Double minute) {
    private static final double SECONDS = 60;

    /**
     * The cost of a scan.
     *
     * @param table the one that is scanned, as it was described last
     */
    public static ScanCost of(SegmentedScan scan, SqlTable table, boolean consistent) {
        CostModel cost = new CostModel(consistent);
        IndexDefinition index = index(scan, table).orElse(null);
        AccessTarget target = index == null ? AccessTarget.of(table) : AccessTarget.of(table, index);
        double items = (double) target.size().items();
        return new ScanCost(
                cost.range(target, items) + cost.lookups(table.description().size(), scan.fetchesItems() ? items : 0),
                items,
                minute(table.description().definition().settings(), index));
    }

    private static Optional<IndexDefinition> index(SegmentedScan scan, SqlTable table) {
        String name = scan.index();
        return name == null
                ? Optional.empty()
                : table.description().definition().index(name);
    }

    private static @Nullable Double minute(TableSettings settings, @Nullable IndexDefinition index) {
        Throughput throughput = index != null && index.isGlobal()
                ? settings.indexThroughput().get(index.name())
                : settings.throughput();
        return throughput == null ? null : throughput.readUnits() * SECONDS;
    }

    /** Whether it is more than scans of a statement may cost, or than the table has for a minute. */
    public boolean exceeds(double limit) {
        return limit <= 0 || units > limit || (minute != null && units > minute);
    }
}
