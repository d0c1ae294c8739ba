package io.partita.shell.transfer;

import io.partita.shell.session.NamePattern;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Types;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the values of a document table that its declared columns would convert if they were written again. */
final class ConvertedValues {
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    /** A timestamp as a declared column stores it. */
    static final Pattern TIMESTAMP =
            Pattern.compile(DATE + "T\\d\\d:\\d\\d:\\d\\d(\\.\\d{3}(\\d{0,2}[1-9])?Z|\\.\\d{0,5}[1-9])?");

    private final Map<String, Integer> jdbcTypes = new HashMap<>();

    ConvertedValues(Connection connection, String table) throws SQLException {
        if (table.isEmpty() || !canStay(connection, table)) {
            return;
        }
        DatabaseMetaData metadata = connection.getMetaData();
        try (ResultSet rows = metadata.getColumns(null, null, NamePattern.of(table, metadata), "%")) {
            while (rows.next()) {
                if (TableKey.isDeclared(rows)) {
                    jdbcTypes.put(rows.getString("COLUMN_NAME"), rows.getInt("DATA_TYPE"));
                }
            }
        }
    }

    /** Whether a table takes the hint STORED(values). SQL tables and views do not. */
    static boolean canStay(Connection connection, String table) throws SQLException {
        try (PreparedStatement trial =
                connection.prepareStatement("EXPLAIN " + ConflictRule.FAIL.statement(table, true))) {
            trial.setObject(1, Map.of());
            return trial.execute();
        } catch (SQLNonTransientException refused) {
            return false;
        }
    }

    /** Returns the names of the attributes whose values would change. */
    List<String> in(Map<?, ?> item) {
        return jdbcTypes.entrySet().stream()
                .filter(column ->
                        item.get(column.getKey()) != null && !fits(item.get(column.getKey()), column.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static boolean fits(Object value, int jdbcType) {
        return switch (jdbcType) {
            case Types.DATE ->
                value instanceof String text && DATE.matcher(text).matches();
            case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
                value instanceof String text && TIMESTAMP.matcher(text).matches();
            case Types.BOOLEAN -> value instanceof Boolean;
            case Types.SMALLINT, Types.INTEGER, Types.BIGINT ->
                value instanceof BigDecimal number
                        && number.stripTrailingZeros().scale() <= 0;
            case Types.DECIMAL, Types.NUMERIC, Types.DOUBLE -> value instanceof BigDecimal;
            case Types.VARCHAR -> !(value instanceof BigDecimal || value instanceof Boolean);
            default -> true;
        };
    }
}
