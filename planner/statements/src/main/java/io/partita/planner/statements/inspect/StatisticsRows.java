package io.partita.planner.statements.inspect;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.statistics.SampledRows;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.KeyColumn;
import io.partita.planner.plans.path.KeyPathText;
import io.partita.planner.plans.path.PackedTerms;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.IndexBuckets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of SHOW STATISTICS: one for each prefix of each key and index. */
final class StatisticsRows {
    private static final int FREQUENT_VALUES = 5;
    private static final int BUCKETS = 10;

    /** A frequent value has at least this share of the rows. */
    private static final double FREQUENT = 0.01;

    private StatisticsRows() {}

    /** @param table null for all that the user may see */
    static RowCursor of(@Nullable String table, SqlCatalog catalog) {
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        for (String name : table == null
                ? catalog.tableNames().stream()
                        .filter(each -> !SystemTable.contains(each))
                        .toList()
                : List.of(table)) {
            try {
                SampledRows sample = catalog.statistics().fetch(name, false);
                if (sample != null) {
                    add(rows, catalog.table(name), sample);
                }
            } catch (StoreException failure) {
                boolean isLeftOut = table == null
                        && (failure.code() == ErrorCode.ACCESS_DENIED
                                || failure.code() == ErrorCode.RESOURCE_NOT_FOUND);
                if (!isLeftOut && failure.code() != ErrorCode.NOT_SUPPORTED) {
                    throw QueryException.of(failure);
                }
            }
        }
        return new ListedRows(
                List.of(
                        ShownRows.text("table_name"),
                        ShownRows.text("index_name"),
                        ShownRows.text("columns"),
                        ShownRows.number("rows"),
                        ShownRows.number("distinct_values"),
                        ShownRows.text("frequent_values"),
                        ShownRows.text("histogram"),
                        ShownRows.number("sampled_rows"),
                        ShownRows.text("taken_at")),
                rows);
    }

    private static void add(List<List<@Nullable AttributeValue>> rows, SqlTable table, SampledRows sample) {
        List<AccessTarget> targets = new ArrayList<>(List.of(AccessTarget.of(table)));
        TableKeys.declaredIndexes(table.definition()).forEach(index -> targets.add(AccessTarget.of(table, index)));
        for (AccessTarget target : targets) {
            BitSet entries = sample.all();
            target.conditionOfEntries().stream()
                    .map(each -> sample.filter(each, KeyPart.arguments()))
                    .filter(Objects::nonNull)
                    .forEach(entries::and);
            List<KeyPart> parts = parts(target);
            for (int length = 1; length <= parts.size(); length++) {
                rows.add(row(target, parts.subList(0, length), sample, entries));
            }
        }
    }

    private static List<KeyPart> parts(AccessTarget target) {
        Map<String, KeyParts> packed = PackedTerms.of(target.table(), target.key());
        return (IndexBuckets.areIn(target.key())
                        ? target.key().sorts()
                        : target.key().attributes())
                .stream()
                        .flatMap(attribute -> packed.containsKey(attribute.name())
                                ? packed.get(attribute.name()).parts().stream()
                                : Stream.of(KeyColumn.plain(target.table(), attribute, true)
                                        .part()))
                        .filter(part -> !Hidden.isName(part.text()))
                        .toList();
    }

    private static List<@Nullable AttributeValue> row(
            AccessTarget target, List<KeyPart> prefix, SampledRows sample, BitSet entries) {
        List<Scalar> values =
                prefix.stream().map(part -> ComputedKey.unordered(part.value())).toList();
        Optional<Double> distinct =
                sample.variety(values, entries, KeyPart.arguments()).map(SampledRows.Variety::distinct);
        List<String> sorted = distinct.isEmpty() ? List.of() : sorted(values, sample, entries);
        return ShownRows.row(
                target.table().name(),
                target.index() == null ? null : target.name(),
                prefix.stream()
                        .map(part -> Objects.requireNonNullElse(part.column(), part.text()))
                        .collect(Collectors.joining(", ")),
                Math.round(entries.cardinality() * sample.weight()),
                distinct.isEmpty() ? null : Math.round(distinct.get()),
                frequent(sorted),
                IntStream.rangeClosed(0, sorted.isEmpty() ? -1 : BUCKETS)
                        .mapToObj(bound -> sorted.get(bound * (sorted.size() - 1) / BUCKETS))
                        .distinct()
                        .collect(Collectors.joining(", ")),
                entries.cardinality(),
                Instant.ofEpochMilli(sample.statistics().takenAt()).toString());
    }

    /** The texts of the values of some rows, in the order of the values. */
    private static List<String> sorted(List<Scalar> values, SampledRows sample, BitSet rows) {
        List<List<@Nullable AttributeValue>> columns = values.stream()
                .map(each -> sample.values(each, KeyPart.arguments()))
                .toList();
        return rows.stream()
                .mapToObj(row -> columns.stream().map(column -> column.get(row)).toArray(AttributeValue[]::new))
                .sorted(RowOrder.ascending(values.size()))
                .map(row -> KeyPathText.row(Arrays.stream(row)
                        .map(value -> ScalarText.of(Objects.requireNonNullElse(value, AttributeValue.nullValue())))
                        .toList()))
                .toList();
    }

    private static String frequent(List<String> values) {
        return values.stream()
                .collect(Collectors.groupingBy(value -> value, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(each -> each.getValue() > 1 && each.getValue() >= FREQUENT * values.size())
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(FREQUENT_VALUES)
                .map(each -> each.getKey() + ": " + Math.round(100.0 * each.getValue() / values.size()) + " %")
                .collect(Collectors.joining(", "));
    }
}
