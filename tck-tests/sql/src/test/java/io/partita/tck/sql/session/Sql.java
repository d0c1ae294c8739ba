package io.partita.tck.sql.session;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Runs statements for their text. */
final class Sql {
    private Sql() {}

    interface Attempt {
        void make() throws SQLException;
    }

    /** The cells of the last statement, separated by spaces. */
    static String run(Connection connection, String... statements) throws SQLException {
        List<String> cells = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (String text : statements) {
                cells.clear();
                ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
                while (rows != null && rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        cells.add(rows.getString(column));
                    }
                }
            }
        }
        return String.join(" ", cells);
    }

    static String stateOf(Attempt attempt) {
        try {
            attempt.make();
            return "done";
        } catch (SQLException failure) {
            return failure.getSQLState();
        }
    }
}
