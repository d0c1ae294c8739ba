package io.partita.faults.processes;

import io.partita.faults.history.SchemaHistory;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Adds columns with a default to a table while it inserts rows. In the end, every row has every acknowledged column. */
final class JdbcSchemaClient {
    static final String TABLE = "CREATE TABLE shapes (id BIGINT PRIMARY KEY)";

    private static final int MOST_COLUMNS = 60;

    private final Connection connection;
    private final SchemaHistory history;
    private final Random random;

    JdbcSchemaClient(Connection connection, SchemaHistory history, long seed) {
        this.connection = connection;
        this.history = history;
        this.random = new Random(seed);
    }

    /** Most often it does nothing, so that the table stays small. */
    void step() throws SQLException {
        int choice = random.nextInt(60);
        connection.setAutoCommit(true);
        try (Statement statement = connection.createStatement()) {
            if (choice == 0 && history.acknowledged().size() < MOST_COLUMNS) {
                String column = history.newColumn();
                statement.execute("ALTER TABLE shapes ADD COLUMN " + column + " INT NOT NULL DEFAULT 1");
                history.added(column);
            } else if (choice < 6) {
                statement.execute(
                        "INSERT INTO shapes (id) VALUES (" + random.nextLong() + "), (" + random.nextLong() + ")");
            }
        } catch (SQLException e) {
            if (!(e instanceof SQLTransientException) && !e.getSQLState().startsWith("08")) {
                throw e;
            }
        }
    }

    /** Returns the number of acknowledged columns. */
    int check() throws SQLException {
        Set<String> acknowledged = history.acknowledged();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT /*+ CONSISTENT SCAN(allow) */ id"
                        + (acknowledged.isEmpty() ? "" : ", ") + String.join(", ", acknowledged) + " FROM shapes")) {
            while (rows.next()) {
                List<String> filled = new ArrayList<>();
                for (String column : acknowledged) {
                    if (rows.getObject(column) != null) {
                        filled.add(column);
                    }
                }
                SchemaHistory.check("Row " + rows.getLong(1), filled, acknowledged);
            }
        }
        return acknowledged.size();
    }
}
