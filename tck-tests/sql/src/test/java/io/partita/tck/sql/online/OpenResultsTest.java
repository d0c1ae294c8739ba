package io.partita.tck.sql.online;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A result that is open while the columns of its keys are renamed has all its rows. */
@Tag("ci")
class OpenResultsTest {
    private static final int ROWS = 1_100;
    private static final List<String> QUERIES = List.of(
            "SELECT n, page FROM visits",
            "SELECT n, page FROM visits ORDER BY site, n",
            "SELECT n, page FROM visits WHERE site = 1",
            "SELECT took, page FROM visits ORDER BY took",
            "SELECT b.n, a.page FROM visits a JOIN visits b ON b.site = a.site AND b.n = a.took");

    @Test
    void embedded() throws SQLException {
        readAcrossRenaming("jdbc:partita:mem:open-" + UUID.randomUUID() + "?scanPolicy=allow");
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void onAServer(String execution) throws Exception {
        ServerHome home = new ServerHome();
        try {
            readAcrossRenaming(home.open().replace("execution=driver", "execution=" + execution));
        } finally {
            home.close();
        }
    }

    @Test
    @Tag("extended")
    void inACluster(@TempDir Path directory) throws Exception {
        ClusterHome home = new ClusterHome(directory, 4);
        try {
            readAcrossRenaming(home.open());
        } finally {
            home.stop();
        }
    }

    private static void readAcrossRenaming(String url) throws SQLException {
        try (Client owner = new Client(url);
                Connection reader = DriverManager.getConnection(url)) {
            owner.run(
                    "CREATE TABLE visits (site INT, n INT, took INT, page TEXT, PRIMARY KEY (site, n), INDEX by_time (took))");
            owner.run("INSERT INTO visits SELECT 1, g, g, REPEAT('x', 3000) FROM GENERATE_SERIES(1, " + ROWS + ") g");
            Map<String, ResultSet> results = new LinkedHashMap<>();
            for (String query : QUERIES) {
                Statement statement = reader.createStatement();
                statement.setFetchSize(50);
                results.put(query, statement.executeQuery(query));
                assertThat(results.get(query).next()).isTrue();
            }
            owner.script(
                    "ALTER TABLE visits RENAME site TO host, RENAME n TO num\nALTER TABLE visits RENAME took TO millis");
            assertThat(results)
                    .allSatisfy((query, rows) -> assertThat(Assertions.assertDoesNotThrow(() -> sum(rows), query))
                            .as(query)
                            .isEqualTo(ROWS * (ROWS + 1) / 2));
        }
    }

    private static int sum(ResultSet rows) throws SQLException {
        int sum = 0;
        do {
            sum += rows.getInt(1);
        } while (rows.next());
        return sum;
    }
}
