package io.partita.tools.spark;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.spark.sql.execution.datasources.v2.jdbc.JDBCTableCatalog;

/**
 * Prepares the table of a write. To overwrite, Spark drops the table and creates it again, in one thread, which would
 * lose its key and its indexes. So the drop is only noted, and the creation empties the table if the new rows have its key.
 */
final class TableWrites {
    private static final Pattern QUOTED_NAME = Pattern.compile("(\"[^\"]*\")+");
    private static final String UNKNOWN_COLUMN = "42703";
    private static final ThreadLocal<String> OVERWRITTEN = new ThreadLocal<>();

    private TableWrites() {}

    /** The statement that Spark executes to drop a table. */
    static String drop(String table) {
        // Spark's DROP TABLE comes through the same method of the dialect, and only the caller tells them apart.
        if (StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().equals(JDBCTableCatalog.class.getName())))) {
            return "DROP TABLE " + table;
        }
        OVERWRITTEN.set(table);
        return "DELETE FROM " + table + " WHERE 1 = 0";
    }

    /**
     * Creates a table, or empties the one that is overwritten.
     *
     * @param columns their declarations, with quoted names
     * @param keys more elements of CREATE TABLE, such as PRIMARY KEY (…); may be empty
     */
    static void create(Statement statement, String table, String columns, String keys) throws SQLException {
        boolean overwrites = table.equals(OVERWRITTEN.get());
        OVERWRITTEN.remove();
        if (!overwrites) {
            statement.executeUpdate(
                    "CREATE TABLE " + table + " (" + columns + (keys.isBlank() ? "" : ", " + keys) + ")");
            return;
        }
        List<String> names =
                QUOTED_NAME.matcher(columns).results().map(MatchResult::group).toList();
        NewColumns wanted = new NewColumns(statement, table, columns);
        try {
            requireKey(statement, table, names);
        } catch (SQLException failure) {
            if (!UNKNOWN_COLUMN.equals(failure.getSQLState())) {
                throw failure;
            }
            // A table with closed columns has to declare the new ones.
            requireKey(statement, table, wanted.presentNames(names));
            alter(statement, table, wanted.additions());
        }
        statement.executeUpdate("TRUNCATE TABLE " + table);
        alter(statement, table, wanted.changes());
    }

    /** The driver refuses to prepare an INSERT without the key. */
    private static void requireKey(Statement statement, String table, List<String> names) throws SQLException {
        String row = names.isEmpty()
                ? "DEFAULT VALUES"
                : "(" + String.join(", ", names) + ") VALUES ("
                        + String.join(", ", Collections.nCopies(names.size(), "?")) + ")";
        statement
                .getConnection()
                .prepareStatement("INSERT INTO " + table + " " + row)
                .close();
    }

    private static void alter(Statement statement, String table, List<String> changes) throws SQLException {
        for (String change : changes) {
            statement.executeUpdate("ALTER TABLE " + table + " " + change);
        }
    }
}
