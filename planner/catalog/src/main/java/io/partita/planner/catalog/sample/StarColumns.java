package io.partita.planner.catalog.sample;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableColumns;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The columns that {@code *} has before any item is read.
 *
 * @param sampled the undeclared attributes among them
 */
public record StarColumns(List<ColumnDescription> columns, Set<String> names, Map<String, SqlType> sampled) {
    /** By the identity of a table, for as long as a plan holds it. Describing the columns costs more than reading a row. */
    private static final Cache<SqlTable, StarColumns> KNOWN =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    /** The columns of a table and of its current sample. */
    public static StarColumns of(SqlTable table, TableSamples samples) {
        Map<String, SqlType> sampled = samples.of(table);
        StarColumns known = KNOWN.getIfPresent(table);
        if (known == null || !known.sampled.equals(sampled)) {
            known = describe(TableColumns.withSampled(table, sampled), sampled);
            KNOWN.put(table, known);
        }
        return known;
    }

    private static StarColumns describe(SqlTable table, Map<String, SqlType> sampled) {
        List<ColumnDescription> columns = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Column column : table.columns()) {
            if (names.add(column.name())) {
                columns.add(describe(table, column.name(), column.type()));
            }
        }
        return new StarColumns(List.copyOf(columns), Set.copyOf(names), Map.copyOf(sampled));
    }

    private static ColumnDescription describe(SqlTable table, String name, SqlType type) {
        return new ColumnDescription(name, type, table.name(), name)
                .required(table.requiresInStar(name))
                .withForm(table.form(name))
                .withOrigin(table.origin());
    }

    /** These columns, and one for each other attribute of some items of the table. */
    public List<ColumnDescription> with(Iterable<Item> items, SqlTable table) {
        Map<String, SqlType> others = InferredTypes.of(items, names);
        if (others.isEmpty()) {
            return columns;
        }
        List<ColumnDescription> all = new ArrayList<>(columns);
        others.forEach((name, type) -> all.add(describe(table, name, type)));
        return all;
    }
}
