package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/** Each version of a page is an item. The key lets only one writer create a version, so no edit is lost. */
public final class VersionedItems {
    private static final String LATEST =
            "SELECT /*+ CONSISTENT */ version, body FROM pages WHERE title = ? ORDER BY version DESC LIMIT 1";

    private VersionedItems() {}

    /** Prints what the design and the naive one cost. */
    public static void main(String[] arguments) throws SQLException {
        System.out.print(run());
    }

    static void create(Connection connection) throws SQLException {
        execute(connection, "CREATE TABLE pages (title STRING PARTITION KEY, version NUMBER SORT KEY, body STRING)");
    }

    /** Stores the next version of a page. If another writer is faster, the change is applied to that version. */
    static void edit(Connection connection, String title, UnaryOperator<String> change) throws SQLException {
        try (PreparedStatement latest = connection.prepareStatement(LATEST);
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO pages VALUES (?, ?, ?) ON CONFLICT DO NOTHING")) {
            latest.setString(1, title);
            insert.setString(1, title);
            do {
                ResultSet row = latest.executeQuery();
                boolean exists = row.next();
                insert.setLong(2, exists ? row.getLong("version") + 1 : 1);
                insert.setString(3, change.apply(exists ? row.getString("body") : ""));
            } while (insert.executeUpdate() == 0);
        }
    }

    static CostSheet run() throws SQLException {
        try (Connection connection = DriverManager.getConnection(CostSheet.DATABASE)) {
            String body = "x".repeat(900);
            create(connection);
            for (int version = 1; version < 100; version++) {
                edit(connection, "Tea", before -> body);
            }
            execute(connection, "CREATE TABLE histories (title STRING PARTITION KEY, bodies LIST)");
            execute(connection, "INSERT INTO histories VALUES ('Tea', ?)", Collections.nCopies(99, body));

            CostSheet sheet = new CostSheet();
            sheet.measure(
                    "Naive: append version 100 to a list",
                    connection,
                    "UPDATE histories SET bodies = list_append(bodies, ?) WHERE title = 'Tea'",
                    List.of(body));
            sheet.measure(
                    "Naive: read the latest",
                    connection,
                    "SELECT /*+ CONSISTENT */ bodies[99] FROM histories WHERE title = 'Tea'");
            sheet.measure("Insert version 100", connection, "INSERT INTO pages VALUES ('Tea', 100, ?)", body);
            sheet.measure("Read the latest", connection, LATEST, "Tea");
            return sheet;
        }
    }
}
