package io.partita.tck.sql.constraint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent writers that are killed leave no duplicate, no orphan and no half of a change. */
@Timeout(240)
@Tag("extended")
class KilledWritersTest {
    private static final int KILLS = Integer.getInteger("constraint.kills", 2);

    @Test
    void withTheirDatabase(@TempDir Path directory) throws Exception {
        killRepeatedly("jdbc:partita:file:" + directory);
    }

    @Test
    @Tag("cluster")
    void asClientsOfAServer() throws Exception {
        ServerHome server = new ServerHome();
        try {
            killRepeatedly(server.open() + "?execution=driver");
        } finally {
            server.close();
        }
    }

    private static void killRepeatedly(String url) throws Exception {
        run(
                url,
                "CREATE TABLE owners (id INT PRIMARY KEY, code INT UNIQUE)",
                "CREATE TABLE pets (id INT PRIMARY KEY, owner INT REFERENCES owners ON DELETE CASCADE, chip INT UNIQUE)",
                "CREATE TABLE counts (id INT PRIMARY KEY, n BIGINT)",
                IntStream.range(0, 500)
                        .mapToObj(id -> "(" + id + ", 0)")
                        .collect(Collectors.joining(", ", "INSERT INTO counts VALUES ", "")));
        long seed = Seeds.one();
        for (int kill = 0; kill < KILLS; kill++) {
            Process writers = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Writers.class.getName(),
                            url,
                            String.valueOf(seed + kill))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                assertThat(writers.inputReader().readLine()).isEqualTo(Writers.READY);
            } finally {
                writers.destroyForcibly().waitFor();
            }
            assertThat(run(
                            url,
                            "SELECT code FROM owners GROUP BY code HAVING COUNT(*) > 1",
                            "SELECT chip FROM pets GROUP BY chip HAVING COUNT(*) > 1",
                            "SELECT id FROM pets WHERE owner NOT IN (SELECT id FROM owners)",
                            "CHECK TABLE owners",
                            "CHECK TABLE pets"))
                    .isEmpty();
            assertThat(run(url, "UPDATE counts SET n = n WHERE id = 0", "SELECT COUNT(*) FROM counts GROUP BY n"))
                    .containsExactly("500");
        }
    }

    /** The first column of all their rows. */
    private static List<String> run(String url, String... statements) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                for (ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
                        result != null && result.next(); ) {
                    rows.add(result.getString(1));
                }
            }
        }
        return rows;
    }
}
