package io.partita.tck.sql.combination;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * What a step has answered.
 *
 * @param text rows as {@code 1, ann / 2, bob}, an update count as {@code #1}, or an error as {@code !23505}
 * @param messages the SQLSTATE and message of the error, or those of the warnings
 */
record Outcome(String text, String messages) {
    static final Outcome DONE = new Outcome("", "");

    /** Columns of metadata that follow the writes in the background. */
    private static final List<String> SIZES = List.of("CARDINALITY", "PAGES");

    /** Executes a statement. An internal error is never an answer, and fails the test. */
    static Outcome of(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            String text = statement.execute(sql)
                    ? text(statement.getResultSet(), sql.contains("ORDER BY"))
                    : "#" + statement.getUpdateCount();
            StringJoiner warnings = new StringJoiner("\n");
            for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                warnings.add(message(warning));
            }
            return new Outcome(text, warnings.toString());
        } catch (SQLException error) {
            if ("XX000".equals(error.getSQLState())) {
                throw new IllegalStateException(sql, error);
            }
            return new Outcome("!" + error.getSQLState(), message(error));
        }
    }

    /** Reads and closes the result of a call for metadata. */
    static Outcome of(ResultSet metadata) throws SQLException {
        try (metadata) {
            return new Outcome(text(metadata, true), "");
        }
    }

    boolean isRefusal() {
        return text.startsWith("!");
    }

    private static String message(SQLException report) {
        return report.getSQLState() + " " + report.getMessage();
    }

    private static String text(ResultSet result, boolean isOrdered) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            StringJoiner row = new StringJoiner(", ");
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                boolean isSize = SIZES.contains(result.getMetaData().getColumnLabel(column));
                row.add(isSize ? "…" : result.getString(column));
            }
            rows.add(row.toString().replaceAll("\\s+", " "));
        }
        if (!isOrdered) {
            rows.sort(null);
        }
        return rows.isEmpty() ? "no rows" : String.join(" / ", rows);
    }
}
