package io.partita.planner.statements.inspect;

import static io.partita.planner.statements.inspect.ShownRows.number;
import static io.partita.planner.statements.inspect.ShownRows.text;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.UnpackedKey;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSettings;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of SHOW CAPACITY, SHOW HOT KEYS, SHOW PARTITIONS and SHOW SCALING.
 *
 * @param table null for all that the user may see
 */
record CapacityRows(
        SqlCatalog catalog, ItemStore store, @Nullable String table) {

    RowCursor capacity() {
        List<ColumnDescription> columns = List.of(
                text("billing"),
                number("units"),
                number("min_units"),
                number("max_units"),
                decimal("target_utilization"),
                number("warm_units"),
                decimal("used_per_second"),
                decimal("peak_per_second"),
                number("throttled"));
        return rows(columns, name -> {
            CapacityReport report = store.capacity().describe(name);
            TableDefinition definition = store.describeKeys(name).definition();
            TableSettings settings = definition.settings().withCapacity(report.settings());
            return definition.capacityHolders().stream()
                    .flatMap(index -> Stream.of(Direction.values()).map(direction -> new Dimension(index, direction)))
                    .map(dimension ->
                            capacity(name, dimension, settings, report.usage().get(dimension)));
        });
    }

    private static List<@Nullable AttributeValue> capacity(
            String name, Dimension dimension, TableSettings settings, CapacityReport.@Nullable Usage usage) {
        TableSettings.Throughput units = settings.throughputOf(dimension.index());
        ScalingTarget target =
                units == null ? null : settings.capacity().targets().get(dimension);
        long maximum = target == null
                ? settings.capacity().maximum(dimension.index()).get(dimension.direction())
                : target.max();
        return row(
                name,
                dimension,
                units == null ? "on_demand" : "provisioned",
                units == null ? null : units.rates().get(dimension.direction()),
                target == null ? null : target.min(),
                maximum == 0 ? null : maximum,
                target == null || target.policy() == null
                        ? null
                        : rounded(target.policy().targetPercent()),
                settings.warmOf(dimension.index()).get(dimension.direction()),
                usage == null ? null : rounded(usage.units() / 60),
                usage == null ? null : rounded(usage.peakUnits()),
                usage == null ? null : usage.throttled());
    }

    RowCursor hotKeys() {
        return rows(
                List.of(text("partition_key"), decimal("units"), number("throttled")),
                name -> store.capacity().hotKeys(name).stream()
                        .map(hot -> row(
                                name,
                                hot.dimension(),
                                keyText(name, hot.dimension(), hot.key()),
                                rounded(hot.units()),
                                hot.throttled())));
    }

    RowCursor partitions() {
        return rows(
                List.of(
                        number("partition_id"),
                        text("hashes"),
                        number("replica_set"),
                        decimal("used_per_second"),
                        text("placement"),
                        text("reason")),
                name -> store.capacity().partitions(name).stream()
                        .map(use -> row(
                                name,
                                use.dimension(),
                                use.partition(),
                                String.format(Locale.ROOT, "%016x-%016x", use.firstHash(), use.lastHash()),
                                use.replicaSet(),
                                rounded(use.unitsPerSecond()),
                                use.placement().isEmpty() ? null : use.placement(),
                                use.reason().isEmpty() ? null : use.reason())));
    }

    /** A hidden partition key shows the values that it packs. */
    private String keyText(String name, Dimension dimension, AttributeValue key) {
        List<AttributeValue> values = key instanceof AttributeValue.BinaryValue binary && isHidden(name, dimension)
                ? UnpackedKey.of(binary)
                : List.of();
        return values.isEmpty()
                ? keyText(key)
                : values.stream().map(CapacityRows::keyText).collect(Collectors.joining(", "));
    }

    private boolean isHidden(String name, Dimension dimension) {
        return catalog.keysOf(name)
                .map(TableDescription::definition)
                .map(definition -> definition
                        .index(dimension.index())
                        .map(IndexDefinition::key)
                        .orElse(definition.key()))
                .filter(key -> Hidden.isName(key.partition().name()))
                .isPresent();
    }

    private static String keyText(AttributeValue key) {
        if (key instanceof AttributeValue.BinaryValue binary) {
            return Base64.getEncoder().encodeToString(binary.bytes());
        }
        return key instanceof AttributeValue.StringValue text ? text.value() : ValueJson.of(key);
    }

    RowCursor scaling() {
        return rows(
                List.of(ShownRows.time("changed"), number("old_units"), number("new_units"), text("cause")),
                name -> store.capacity().describe(name).settings().activities().stream()
                        .map(activity -> row(
                                name,
                                activity.dimension(),
                                activity.time(),
                                activity.from(),
                                activity.to(),
                                activity.cause())));
    }

    /** Every row begins with its table and its dimension. */
    private RowCursor rows(
            List<ColumnDescription> columns, Function<String, Stream<List<@Nullable AttributeValue>>> ofTable) {
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        for (String name : table == null ? catalog.tableNames() : List.of(table)) {
            try {
                if (table != null || !SystemTable.contains(name)) {
                    rows.addAll(ofTable.apply(name).toList());
                }
            } catch (StoreException failure) {
                if (table != null
                        || (failure.code() != ErrorCode.ACCESS_DENIED
                                && failure.code() != ErrorCode.RESOURCE_NOT_FOUND)) {
                    throw QueryException.of(failure);
                }
            }
        }
        return new ListedRows(
                Stream.concat(Stream.of(text("table_name"), text("index_name"), text("direction")), columns.stream())
                        .toList(),
                rows);
    }

    private static List<@Nullable AttributeValue> row(String name, Dimension dimension, @Nullable Object... values) {
        List<@Nullable AttributeValue> row = ShownRows.row(
                name,
                dimension.index().equals(Dimension.TABLE) ? null : dimension.index(),
                dimension.direction().name().toLowerCase(Locale.ROOT));
        row.addAll(ShownRows.row(values));
        return row;
    }

    private static BigDecimal rounded(double value) {
        return BigDecimal.valueOf(value).setScale(2, RoundingMode.HALF_UP);
    }

    private static ColumnDescription decimal(String label) {
        return new ColumnDescription(label, SqlType.NUMBER, null, null);
    }
}
