package io.partita.tck.sql.everyday;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tables of {@code tables.sql} in one database. Each statement is rolled back. */
final class Club implements AutoCloseable {
    private static final Pattern WRITTEN = Pattern.compile("(?:UPDATE|DELETE FROM|INSERT INTO) (\\w+)");

    private final Connection connection;
    private final Map<String, List<String>> original = new HashMap<>();

    Club(Connection connection) throws IOException, SQLException {
        this.connection = connection;
        try (Statement statement = connection.createStatement()) {
            for (String each : Files.readString(Path.of("src/test/resources/everyday/tables.sql"))
                    .split(";", -1)) {
                if (!each.isBlank()) {
                    statement.execute(each);
                }
            }
        }
        for (String table : List.of("members", "visits", "legs")) {
            original.put(table, rowsOf(table));
        }
        connection.setAutoCommit(false);
    }

    Effect run(Drawn drawn) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(drawn.text())) {
            for (int place = 0; place < drawn.parameters().size(); place++) {
                statement.setObject(place + 1, drawn.parameters().get(place).parameter());
            }
            Matcher written = WRITTEN.matcher(drawn.text());
            return written.lookingAt()
                    ? changes(statement.executeUpdate(), written.group(1))
                    : new Effect("", read(statement.executeQuery()), List.of());
        } catch (SQLException refused) {
            return new Effect(
                    refused.getSQLState() + " "
                            + String.valueOf(refused.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse(""),
                    List.of(),
                    List.of());
        } finally {
            connection.rollback();
        }
    }

    private Effect changes(int count, String table) throws SQLException {
        List<String> rows = rowsOf(table);
        List<String> lost = new ArrayList<>(original.get(table));
        lost.removeIf(rows::remove);
        rows.add(0, count + " rows");
        return new Effect("", rows, lost);
    }

    private List<String> rowsOf(String table) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return read(statement.executeQuery("SELECT * FROM " + table));
        }
    }

    private static List<String> read(ResultSet result) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            StringJoiner row = new StringJoiner("|");
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                row.add(result.getObject(column) == null ? "NULL" : text(result, column));
            }
            rows.add(row.toString());
        }
        Collections.sort(rows);
        return rows;
    }

    /** The drivers spell booleans, floating-point numbers, whole seconds and arrays in their own ways. */
    private static String text(ResultSet row, int column) throws SQLException {
        String text = row.getString(column);
        return switch (row.getMetaData().getColumnType(column)) {
            case Types.BIT, Types.BOOLEAN -> String.valueOf(row.getBoolean(column));
            case Types.DOUBLE ->
                BigDecimal.valueOf(row.getDouble(column)).stripTrailingZeros().toPlainString();
            case Types.TIMESTAMP -> text.replaceFirst("\\.0$", "");
            default -> text.matches("[\\[{].*") ? text.replaceAll("[^\\d,]", "") : text;
        };
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
