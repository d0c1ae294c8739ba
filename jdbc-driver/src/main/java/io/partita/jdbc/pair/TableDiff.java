package io.partita.jdbc.pair;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.RowLayout;
import io.partita.jdbc.error.Printable;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.text.StoredLiteral;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares two tables with one scan of each. It sorts the keys with a digest of each attribute, on disk if they are many.
 * Looking each key up in the other table would cost a read unit for every item.
 */
public final class TableDiff {
    private final TableEnd source;
    private final TableEnd target;
    private final PrintWriter out;
    private final Map<Finding, Long> items = new EnumMap<>(Finding.class);

    private enum Finding {
        EQUAL,
        CHANGED,
        ONLY_IN_SOURCE,
        ONLY_IN_TARGET
    }

    public TableDiff(TableEnd source, TableEnd target, PrintWriter out) {
        this.source = source;
        this.target = target;
        this.out = out;
    }

    /** The columns of the primary key; none if the table declares no key. */
    static List<String> key(SqlTable table) {
        return table.primaryKey().stream()
                .filter(column -> !Hidden.isName(column))
                .toList();
    }

    /** Prints the differences and a summary. */
    public boolean areEqual() throws SQLException {
        if (!key(source.table()).equals(key(target.table()))) {
            print("~ key: " + key(source.table()) + " and " + key(target.table()));
            return false;
        }
        boolean haveSameIndexes = compareIndexes();
        Execution execution = Execution.of(source.options());
        try (RowSorter left = sorter(execution);
                RowSorter right = sorter(execution)) {
            read(source, "reading the source", left);
            read(target, "reading the target", right);
            merge(left, right);
        }
        out.println(String.format(
                Locale.ROOT,
                "%,d equal, %,d different, %,d only in the source, %,d only in the target",
                count(Finding.EQUAL),
                count(Finding.CHANGED),
                count(Finding.ONLY_IN_SOURCE),
                count(Finding.ONLY_IN_TARGET)));
        return haveSameIndexes && EnumSet.of(Finding.EQUAL).containsAll(items.keySet());
    }

    private long count(Finding finding) {
        return items.getOrDefault(finding, 0L);
    }

    private boolean compareIndexes() {
        Map<String, List<?>> left = indexes(source.table());
        Map<String, List<?>> right = indexes(target.table());
        differing(left, right)
                .forEach(name -> print(
                        (!right.containsKey(name) ? "-" : left.containsKey(name) ? "~" : "+") + " index " + name));
        return left.equals(right);
    }

    /** Stores lay out the indexes of a SQL table in different ways, so only what was declared counts. */
    private static Map<String, List<?>> indexes(SqlTable table) {
        Map<String, List<?>> indexes = new TreeMap<>(TableKeys.declaredIndexes(table.definition()).stream()
                .collect(Collectors.toMap(
                        IndexDefinition::name,
                        index -> table.isSqlTable()
                                ? TableKeys.parts(
                                        index.key().attributes(), table.rules().packed())
                                : List.of(index.scope(), index.key(), index.projection()))));
        table.definition().vectorIndexes().forEach(index -> indexes.put(index.name() + " (vector)", List.of(index)));
        return indexes;
    }

    private static List<String> differing(Map<String, ?> left, Map<String, ?> right) {
        return Stream.concat(left.keySet().stream(), right.keySet().stream())
                .filter(name -> !Objects.equals(left.get(name), right.get(name)))
                .distinct()
                .sorted()
                .toList();
    }

    private static RowSorter sorter(Execution execution) {
        return new RowSorter(
                RowOrder.ascending(1),
                Long.MAX_VALUE,
                MemoryBound.spilling(execution, "of the keys that it compares", "raise maxIntermediateBytes"));
    }

    /** In a SQL table, NULL and an absent attribute are the same. A row without a key is its own key. */
    private static void read(TableEnd end, String title, RowSorter sorter) throws SQLException {
        SqlTable table = end.table();
        List<String> key = key(table);
        end.forEachRow(title, row -> {
            Map<String, AttributeValue> digests = new TreeMap<>();
            row.forEach((name, value) -> {
                if (Truth.isKnown(value) || !table.isSqlTable()) {
                    digests.put(name, AttributeValue.of(RowLayout.digest(StoredLiteral.of(value))));
                }
            });
            AttributeValue text = AttributeValue.of((key.isEmpty() ? digests.keySet() : key)
                    .stream()
                            .map(name -> name + " = " + StoredLiteral.of(row.get(name)))
                            .collect(Collectors.joining(", ")));
            sorter.add(new AttributeValue[] {text}, new Tuple(text, AttributeValue.of(digests)));
        });
    }

    private void merge(RowSorter ofSource, RowSorter ofTarget) {
        Tuple left = (Tuple) ofSource.next();
        Tuple right = (Tuple) ofTarget.next();
        while (left != null || right != null) {
            int order =
                    left == null ? 1 : right == null ? -1 : ValueOrder.ASCENDING.compare(left.value(0), right.value(0));
            String key = ((AttributeValue.StringValue) (order > 0 ? right : left).value(0)).value();
            List<String> changed = order == 0 ? differing(digests(left), digests(right)) : List.of();
            Finding finding = order < 0
                    ? Finding.ONLY_IN_SOURCE
                    : order > 0 ? Finding.ONLY_IN_TARGET : changed.isEmpty() ? Finding.EQUAL : Finding.CHANGED;
            items.merge(finding, 1L, Long::sum);
            if (finding != Finding.EQUAL) {
                print(order == 0 ? "~ " + key + ": " + String.join(", ", changed) : (order < 0 ? "- " : "+ ") + key);
            }
            left = order <= 0 ? (Tuple) ofSource.next() : left;
            right = order >= 0 ? (Tuple) ofTarget.next() : right;
        }
    }

    private static Map<String, AttributeValue> digests(Tuple row) {
        return ((AttributeValue.MapValue) row.value(1)).entries();
    }

    private void print(String line) {
        out.println(Printable.line(line));
    }
}
