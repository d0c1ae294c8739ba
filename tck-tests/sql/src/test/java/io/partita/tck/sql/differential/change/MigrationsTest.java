package io.partita.tck.sql.differential.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random schemas, changes and writes give the rows and the classes of SQLSTATE that PostgreSQL gives. */
@Tag("postgresql")
class MigrationsTest {
    private static final int STATEMENTS = 120;

    @Test
    void agreeWithPostgreSql() throws IOException, SQLException {
        long first = Seeds.one();
        try (PostgreSqlServer server = PostgreSqlServer.start()) {
            for (long seed = first; seed < first + Long.getLong("migrations.seeds", Level.pick(4, 12)); seed++) {
                try (Connection theirs = server.connect("preferQueryMode=simple");
                        Connection ours = DriverManager.getConnection("jdbc:partita:mem:")) {
                    answer(theirs, "SET search_path = pg_temp");
                    compare(seed, theirs, ours);
                }
            }
        }
    }

    private static void compare(long seed, Connection theirs, Connection ours) {
        RandomMigration random = new RandomMigration(seed);
        StringBuilder done = new StringBuilder();
        for (String table : random.tables()) {
            assertThat(answer(ours, table)).isEqualTo(answer(theirs, table));
            done.append(table).append(";\n");
        }
        for (String statement : Stream.generate(random::next).limit(STATEMENTS).toList()) {
            String expected = answer(theirs, statement);
            String actual = answer(ours, statement);
            assertThat(withoutMessage(actual))
                    .as("seed %d:%n%s%s%n%s%n%s", seed, done, statement, expected, actual)
                    .isEqualTo(withoutMessage(expected));
            if (!expected.startsWith("error")) {
                done.append(statement).append(";\n");
            }
            for (String query : List.of(
                    "SELECT * FROM par", "SELECT * FROM kid", "SELECT * FROM kid WHERE " + random.condition())) {
                assertThat(answer(ours, query))
                        .as("seed %d:%n%s%s", seed, done, query)
                        .isEqualTo(answer(theirs, query));
            }
        }
    }

    private static String withoutMessage(String answer) {
        return answer.split(":", 2)[0];
    }

    private static String answer(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "count " + statement.getUpdateCount();
            }
            List<String> rows = new ArrayList<>();
            for (ResultSet result = statement.getResultSet(); result.next(); ) {
                rows.add(result.getString(1) + "|" + result.getString(2) + "|" + result.getString(3) + "|"
                        + result.getString(4));
            }
            return rows.stream().sorted().toList().toString();
        } catch (SQLException failure) {
            return "error " + failure.getSQLState().substring(0, 2) + ": " + failure.getMessage();
        }
    }
}
