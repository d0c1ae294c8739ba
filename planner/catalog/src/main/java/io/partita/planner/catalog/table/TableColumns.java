package io.partita.planner.catalog.table;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.Declarations;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.table.Column.Origin;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The columns of a table: its key, the declared ones, the keys of its indexes, and what a sample shows. */
public final class TableColumns {
    private TableColumns() {}

    public static List<Column> of(TableDefinition definition) {
        return of(definition, Declarations.of(definition));
    }

    /** The same for a table whose rules are yet to be written. */
    public static List<Column> of(TableDefinition definition, Declarations declarations) {
        Map<String, ColumnDefinition> declared = new LinkedHashMap<>();
        definition.columns().forEach(column -> declared.put(column.name(), column));
        Map<String, Column> columns = new LinkedHashMap<>();
        boolean isSql = TableTraits.isSqlTable(definition);
        KeySchema key = definition.key();
        addKey(columns, key.partition(), Origin.PARTITION_KEY, declared, isSql);
        if (key.sort() != null) {
            addKey(columns, key.sort(), Origin.SORT_KEY, declared, isSql);
        }
        declared.values()
                .forEach(column -> columns.putIfAbsent(column.name(), declared(column, Origin.DECLARED, isSql)));
        if (isSql) {
            // Reinsertion moves a column to the end, which leaves all of them in the declared order.
            declared.keySet().forEach(name -> columns.put(name, columns.remove(name)));
        }
        if (Hidden.isName(key.partition().name())
                || (key.hasSort() && Hidden.isName(key.sort().name()))) {
            markPackedKey(columns, definition);
        }
        for (IndexDefinition index : definition.indexes()) {
            index.key()
                    .attributes()
                    .forEach(attribute -> addKey(columns, attribute, Origin.INDEX_KEY, declared, isSql));
        }
        return columns.values().stream()
                .map(column -> column.with(declarations))
                .toList();
    }

    private static void markPackedKey(Map<String, Column> columns, TableDefinition definition) {
        List<String> key = TableKeys.primaryKey(
                definition, KeptRules.of(definition, unbound -> RowRules.NONE).stored());
        key.forEach(name -> columns.computeIfPresent(
                name,
                (same, column) -> new Column(
                        name,
                        column.type(),
                        column.declaredType(),
                        name.equals(key.get(0)) ? Origin.PARTITION_KEY : Origin.SORT_KEY,
                        true,
                        column.byDefault(),
                        null,
                        null)));
    }

    public static SqlTable withSampled(SqlTable table, Map<String, SqlType> sampled) {
        List<Column> columns = new ArrayList<>(table.columns());
        Set<String> known = new HashSet<>();
        if (!sampled.isEmpty()) {
            columns.forEach(column -> known.add(column.name()));
        }
        sampled.forEach((name, type) -> {
            if (!known.contains(name)) {
                columns.add(new Column(name, type, type.sqlName(), Origin.SAMPLED));
            }
        });
        return new SqlTable(table.description(), columns, table.collections(), table.kept());
    }

    private static void addKey(
            Map<String, Column> columns,
            KeyAttribute key,
            Origin origin,
            Map<String, ColumnDefinition> declared,
            boolean isOfSqlTable) {
        if (Hidden.isName(key.name())) {
            return;
        }
        ColumnDefinition declaration = declared.get(key.name());
        SqlType type = SqlType.of(key.type());
        columns.putIfAbsent(
                key.name(),
                declaration == null
                        ? new Column(key.name(), type, type.sqlName(), origin)
                        : declared(declaration, origin, isOfSqlTable));
    }

    private static Column declared(ColumnDefinition column, Origin origin, boolean isOfSqlTable) {
        DeclaredType declared = DeclaredType.of(column);
        SqlType type = TypeNames.ofColumn(column, isOfSqlTable);
        return new Column(
                column.name(), type, declared.text(), origin, declared.isRequired(), column.byDefault(), null, null);
    }
}
