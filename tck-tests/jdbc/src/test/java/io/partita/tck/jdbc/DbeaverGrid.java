package io.partita.tck.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * DBeaver's grid on the first row of a query of one table. It takes the columns and the key from PostgreSQL's catalog, and binds a
 * result column to the table's column by {@code getColumnName}, without case.
 */
final class DbeaverGrid {
    private final Connection connection;
    private final String table;
    private final Map<String, Column> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<Column> key = new ArrayList<>();
    private final Map<String, Column> labels = new LinkedHashMap<>();
    private final Map<Column, String> cells = new LinkedHashMap<>();

    private record Column(String name, DbeaverHandler handler) {}

    DbeaverGrid(Connection connection, String table, String query) throws SQLException {
        this.connection = connection;
        this.table = table;
        readCatalog();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            if (row.next()) {
                bind(row);
            }
        }
    }

    /** DBeaver looks for no key of a view, and passes over one with a nullable column. */
    private void readCatalog() throws SQLException {
        try (PreparedStatement catalog = connection.prepareStatement("""
                SELECT a.attname, t.typname, c.relkind = 'r' AND a.attnotnull AND a.attnum = ANY (k.conkey)
                FROM pg_catalog.pg_class c
                JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid
                JOIN pg_catalog.pg_type t ON t.oid = a.atttypid
                LEFT JOIN pg_catalog.pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p'
                WHERE c.relname = ? ORDER BY a.attnum""")) {
            catalog.setString(1, table);
            for (ResultSet listed = catalog.executeQuery(); listed.next(); ) {
                Column column = new Column(listed.getString(1), DbeaverHandler.of(listed.getString(2)));
                columns.putIfAbsent(column.name(), column);
                if (listed.getBoolean(3)) {
                    key.add(column);
                }
            }
        }
    }

    private void bind(ResultSet row) throws SQLException {
        ResultSetMetaData result = row.getMetaData();
        for (int i = 1; i <= result.getColumnCount(); i++) {
            Column column = columns.get(result.getColumnName(i));
            if (column != null) {
                // DBeaver shows an error in place of an array whose column has another type in the catalog.
                DbeaverHandler handler = DbeaverHandler.of(result.getColumnTypeName(i));
                labels.put(result.getColumnLabel(i), column);
                cells.put(column, handler.read(row, i));
            }
        }
    }

    /** The text of each editable cell that has a value, by label. */
    Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        labels.forEach((label, column) -> texts.put(label, cells.get(column)));
        texts.values().removeIf(Objects::isNull);
        return texts;
    }

    /** Types a text into a cell, and saves it. */
    void edit(String label, String text) throws SQLException {
        assertThat(key).as("the key of %s", table).isNotEmpty();
        Column column = labels.get(label);
        try (PreparedStatement update = connection.prepareStatement("UPDATE public." + table + "\n\tSET "
                + column.name() + "=?\n\tWHERE "
                + key.stream().map(part -> part.name() + "=?").collect(Collectors.joining(" AND ")))) {
            column.handler().bind(update, 1, text);
            int index = 1;
            for (Column part : key) {
                part.handler().bind(update, ++index, cells.get(part));
            }
            assertThat(update.executeUpdate()).isOne();
            cells.put(column, text);
        }
    }

    /** Saves a copy of the row under another {@code id}. As in DBeaver, NULL is left out. */
    @Nullable
    SQLWarning duplicate(String id) throws SQLException {
        Map<String, String> copy = texts();
        copy.put("id", id);
        return insert(copy);
    }

    /** Saves a new row, or imports a line of a file. */
    @Nullable
    SQLWarning insert(Map<String, String> row) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO public." + table + " (" + String.join(",", row.keySet()) + ")\n\tVALUES (?"
                        + ",?".repeat(row.size() - 1) + ")",
                Statement.RETURN_GENERATED_KEYS)) {
            int index = 0;
            for (Map.Entry<String, String> cell : row.entrySet()) {
                columns.get(cell.getKey()).handler().bind(insert, ++index, cell.getValue());
            }
            insert.execute();
            return insert.getWarnings();
        }
    }
}
