package io.partita.tck.sql.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Reports on a table whose columns outgrow their cache, and whose groups outgrow the heap. Runs in a process with a small heap. */
final class LargeReports {

    private static final int PART = 50_000;

    private LargeReports() {}

    public static void main(String[] arguments) throws SQLException {
        long rows = Long.parseLong(arguments[1]);
        try (Connection connection = DriverManager.getConnection(arguments[0]);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE data (id BIGINT PRIMARY KEY, kind INT, amount INT, label TEXT)");
            for (long first = 0; first < rows; first += PART) {
                statement.execute(
                        "INSERT INTO data SELECT g, g %% 10, g %% 100, LPAD(CAST(g AS TEXT), 48, 'x') FROM GENERATE_SERIES(%d, %d) g"
                                .formatted(first, first + PART - 1));
            }
            long total = rows / 100 * 4_950;
            for (int pass = 0; pass < 2; pass++) {
                check(statement, "SELECT COUNT(*), SUM(amount) FROM data WHERE label LIKE 'x%'", rows, total + pass);
                check(
                        statement,
                        "SELECT COUNT(*), SUM(n) FROM (SELECT COUNT(label) n FROM data GROUP BY kind) g",
                        10,
                        rows);
                statement.execute("UPDATE data SET amount = 1 WHERE id = 0");
            }
            check(
                    statement,
                    "SELECT COUNT(*), SUM(n) FROM (SELECT SUM(amount) n FROM data GROUP BY label) g",
                    rows,
                    total + 1);
            check(statement, "SELECT COUNT(DISTINCT id * 3), COUNT(DISTINCT amount) FROM data", rows, 100);
        }
    }

    private static void check(Statement statement, String query, long first, long second) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            assertThat(List.of(row.getLong(1), row.getLong(2))).as(query).containsExactly(first, second);
        }
    }
}
