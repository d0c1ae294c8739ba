package io.partita.tck.sql.differential;

import io.partita.tck.sql.reference.Rows;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;

/** What a database makes of a statement: its rows, or what a write leaves in its table. The tables stay as they were. */
final class Answer {
    private Answer() {}

    static Rows ofReference(Databases databases, RandomStatement statement) throws SQLException {
        Connection connection = databases.reference();
        RandomTable written = statement.written();
        if (written == null) {
            return ordered(Rows.of(connection, statement.reference(), statement.rounded()), statement);
        }
        connection.setAutoCommit(false);
        try {
            return effect(connection, statement.reference(), written);
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** What the statement gives here, asked with its hints or without. */
    static Rows ofOurs(Databases databases, RandomStatement statement, String text) throws SQLException {
        try {
            return ofOurs(databases.ours(), statement, text);
        } catch (SQLException refused) {
            if (!"54P03".equals(refused.getSQLState())) {
                throw refused;
            }
            // The rows of a subquery and the collected values of one group do not go into files.
            try (Connection roomy = databases.connectWithRoom()) {
                return ofOurs(roomy, statement, text);
            }
        }
    }

    private static Rows ofOurs(Connection connection, RandomStatement statement, String text) throws SQLException {
        RandomTable written = statement.written();
        if (written == null) {
            return ordered(Rows.of(connection, text, statement.rounded()), statement);
        }
        try {
            return effect(connection, text, written);
        } finally {
            Databases.execute(connection, List.of("DELETE FROM " + written.name()));
            Databases.execute(connection, written.inserts());
        }
    }

    private static Rows effect(Connection connection, String text, RandomTable table) throws SQLException {
        int count;
        try (Statement statement = connection.createStatement()) {
            count = statement.executeUpdate(text);
        }
        String columns = table.columns().stream().map(Atom::text).collect(Collectors.joining(", "));
        Rows rows = Rows.of(connection, "SELECT " + columns + " FROM " + table.name(), false);
        return rows.sorted().after(count + " written");
    }

    private static Rows ordered(Rows rows, RandomStatement statement) {
        return statement.ordered() ? rows : rows.sorted();
    }
}
