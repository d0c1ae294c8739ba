package io.partita.tck.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * DBeaver's grid on the first row of a query of one table, whose key is {@code id}. As {@code DBExecUtils.bindAttributes}
 * does, it binds a result column to the table's column by {@code getColumnName}, without case, and ignores
 * {@code isReadOnly}. A column without a table name is bound too, if the types agree.
 */
final class DbeaverGrid {
    private final Connection connection;
    private final String table;
    private final Map<String, Column> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Cell> cells = new LinkedHashMap<>();

    private record Column(String name, int type, DbeaverHandler handler, boolean isGenerated) {}

    private record Cell(
            Column column, @Nullable Object value, @Nullable String text) {}

    DbeaverGrid(Connection connection, String table, String query) throws SQLException {
        this.connection = connection;
        this.table = table;
        try (ResultSet listed = connection.getMetaData().getColumns(null, null, table, "%")) {
            while (listed.next()) {
                String name = listed.getString("COLUMN_NAME");
                int type = listed.getInt("DATA_TYPE");
                columns.putIfAbsent(
                        name,
                        new Column(
                                name,
                                type,
                                DbeaverHandler.of(type, listed.getInt("DECIMAL_DIGITS")),
                                listed.getString("IS_AUTOINCREMENT").equals("YES")));
            }
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            if (row.next()) {
                bind(row);
            }
        }
    }

    private void bind(ResultSet row) throws SQLException {
        ResultSetMetaData result = row.getMetaData();
        for (int i = 1; i <= result.getColumnCount(); i++) {
            Column column = columns.get(result.getColumnName(i));
            if (column != null && (!result.getTableName(i).isEmpty() || column.type() == result.getColumnType(i))) {
                cells.put(result.getColumnLabel(i), new Cell(column, row.getObject(i), row.getString(i)));
            }
        }
    }

    /** The text of each editable cell that has a value, by label. */
    Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        cells.forEach((label, cell) -> texts.put(label, cell.text()));
        texts.values().removeIf(Objects::isNull);
        return texts;
    }

    /** Types a text into a cell, and saves it. */
    void edit(String label, String text) throws SQLException {
        Column column = cells.get(label).column();
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE " + table + "\n\tSET " + column.name() + "=?\n\tWHERE id=?")) {
            column.handler().bind(update, 1, text);
            columns.get("id").handler().bind(update, 2, cells.get("id").value());
            update.execute();
        }
    }

    /** Saves a copy of the row under another key. As in DBeaver, generated columns and NULL are left out. */
    @Nullable
    SQLWarning duplicate(String id) throws SQLException {
        Map<String, Object> copy = new LinkedHashMap<>();
        cells.values().stream()
                .filter(cell -> cell.value() != null && !cell.column().isGenerated())
                .forEach(cell -> copy.put(cell.column().name(), cell.value()));
        copy.put("id", id);
        return insert(copy);
    }

    /** Saves a new row, or imports a line of a file. */
    @Nullable
    SQLWarning insert(Map<String, ?> row) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO " + table + " (" + String.join(",", row.keySet()) + ")\n\tVALUES (?"
                        + ",?".repeat(row.size() - 1) + ")",
                Statement.RETURN_GENERATED_KEYS)) {
            int index = 0;
            for (Map.Entry<String, ?> cell : row.entrySet()) {
                columns.get(cell.getKey()).handler().bind(insert, ++index, cell.getValue());
            }
            insert.execute();
            return insert.getWarnings();
        }
    }
}
