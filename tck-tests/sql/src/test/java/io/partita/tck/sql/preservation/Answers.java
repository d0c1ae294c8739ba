package io.partita.tck.sql.preservation;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The outcomes of statements as text. */
public final class Answers {
    private Answers() {}

    /** Returns the cells of the last statement with blanks between them, or its count after a {@code #}. */
    public static String run(Connection connection, String... statements) throws SQLException {
        List<String> cells = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String text : statements) {
                cells.clear();
                if (!statement.execute(text)) {
                    cells.add("#" + statement.getUpdateCount());
                    continue;
                }
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        cells.add(rows.getString(column));
                    }
                }
            }
        }
        return String.join(" ", cells);
    }

    /** As {@link #run}, with the SQLSTATE and the message of a failure after a {@code !}. */
    public static String attempt(Connection connection, String statement) {
        try {
            return run(connection, statement);
        } catch (SQLException failure) {
            return "!" + failure.getSQLState() + " " + failure.getMessage();
        }
    }
}
