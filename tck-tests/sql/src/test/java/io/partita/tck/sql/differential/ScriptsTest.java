package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.sql.golden.home.ServerHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each line of a script in {@code resources/differential} gives PostgreSQL's rows, count, notices or SQLSTATE. A line that ends with an arrow
 * and a SQLSTATE is one that Partita refuses on purpose.
 */
@Tag("postgresql")
class ScriptsTest {
    private static PostgreSqlServer server;

    @BeforeAll
    static void start() throws IOException {
        server = PostgreSqlServer.start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocks", "rows", "types", "definitions"})
    void embedded(String script) throws IOException, SQLException {
        compare(script, "jdbc:partita:mem:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocks", "rows", "types", "definitions"})
    void inASession(String script) throws IOException, SQLException {
        ServerHome home = new ServerHome();
        try {
            compare(script, home.open());
        } finally {
            home.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rows", "types"})
    void atAmazon(String script) throws IOException, SQLException {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            compare(script, amazon.url());
        }
    }

    private static void compare(String script, String url) throws IOException, SQLException {
        List<String> differences = new ArrayList<>();
        try (Connection judge = server.connect("preferQueryMode=simple");
                Connection ours =
                        DriverManager.getConnection(url + (url.contains("?") ? "&" : "?") + "dialect=postgresql")) {
            Databases.execute(judge, List.of("DROP SCHEMA public CASCADE", "CREATE SCHEMA public"));
            for (String line : Files.readAllLines(Path.of("src/test/resources/differential", script + ".sql"))) {
                if (line.startsWith("--")) {
                    continue;
                }
                String[] parts = line.split(" --> ", 2);
                List<String> expected = parts.length == 2 ? List.of(parts[1]) : answer(judge, line);
                List<String> actual = answer(ours, parts[0]);
                if (!actual.equals(expected)) {
                    differences.add("%n%s%n  Partita: %s%n  expected: %s".formatted(line, actual, expected));
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    private static List<String> answer(Connection connection, String text) {
        List<String> answer = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
            if (rows == null) {
                answer.add(statement.getUpdateCount() + " rows");
            }
            while (rows != null && rows.next()) {
                for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    answer.add(cell(rows, column));
                }
            }
            for (SQLWarning each = statement.getWarnings();
                    each != null && text.startsWith("DO");
                    each = each.getNextWarning()) {
                if ("00000".equals(each.getSQLState())) {
                    answer.add(each.getMessage());
                }
            }
            return answer;
        } catch (SQLException failure) {
            return List.of(failure.getSQLState());
        }
    }

    /** The trailing zeros of a computed decimal differ, as the manual says. */
    private static String cell(ResultSet rows, int column) throws SQLException {
        String text = String.valueOf(rows.getString(column));
        int type = rows.getMetaData().getColumnType(column);
        return type == Types.NUMERIC || type == Types.DECIMAL
                ? text.replaceFirst("(\\.\\d*[1-9])0+$|\\.0+$", "$1")
                : text;
    }
}
