package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.jdbc.PartitaStatement;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatisticsTest {
    private static final String LOG = """
            CREATE TABLE log (host INT, id INT, level TEXT, line TEXT, PRIMARY KEY (host, id), INDEX by_level (level))
            INSERT INTO log SELECT MOD(g, 2), g, CASE WHEN MOD(g, 10) = 0 THEN 'error' ELSE 'info' END, CONCAT('line ', g) FROM GENERATE_SERIES(1, 2400) g
            """;

    private static final String TWO_TABLES = """
            CREATE TABLE busy (id INT PARTITION KEY)
            CREATE TABLE calm (id INT PARTITION KEY)
            INSERT INTO busy VALUES (1), (2)
            INSERT INTO calm VALUES (1), (2), (3)
            """;

    private static List<String> shown(Client client, String column) throws SQLException {
        List<String> values = new ArrayList<>();
        try (ResultSet rows = client.statement().executeQuery("SHOW STATISTICS log")) {
            while (rows.next()) {
                values.add(rows.getString(column));
            }
        }
        return values;
    }

    @Test
    void theyOutlastARestartAndFollowTheRows(@TempDir Path directory) throws SQLException {
        List<String> taken;
        try (Client client = new Client("jdbc:partita:file:" + directory).script(LOG)) {
            assertThat(shown(client, "columns")).containsExactly("host", "host, id", "level");
            assertThat(shown(client, "distinct_values")).containsExactly("2", "2400", "2");
            assertThat(shown(client, "frequent_values")).endsWith("'info': 90 %, 'error': 10 %");
            assertThat(shown(client, "sampled_rows")).containsOnly("2000");
            taken = shown(client, "taken_at");
        }
        try (Client client = new Client("jdbc:partita:file:" + directory)) {
            client.run("INSERT INTO log VALUES (0, 0, 'info', '')");
            assertThat(shown(client, "taken_at")).isEqualTo(taken);
            assertThat(client.run("SHOW TABLES")).containsExactly("log");
            client.run("ANALYZE public.log, absent");
            assertThat(client.statement().getWarnings().getMessage()).contains("ANALYZE skips \"absent\"");
            assertThat(shown(client, "rows")).containsOnly("2401");
            client.run("TRUNCATE log");
            assertThat(shown(client, "histogram")).containsOnly("");
        }
    }

    @Test
    void atAmazonAnalyzeWithoutNamesKeepsToTheScanPolicy() throws IOException, SQLException {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = new Client(amazon.url() + "&scanLimitUnits=0").script(TWO_TABLES);
                Client limited = new Client(amazon.url() + "&scanLimitUnits=2")) {
            assertThat(client.items("ANALYZE")).isZero();
            assertThat(client.statement().getWarnings().getMessage()).contains("ANALYZE skips", "scanLimitUnits");
            limited.run("ANALYZE");
            assertThat(limited.statement()
                            .unwrap(PartitaStatement.class)
                            .consumedByPlan()
                            .readUnits())
                    .isBetween(0.5, 2.0);
            assertThat(client.items("ANALYZE busy")).isEqualTo(2);
            client.run("ALTER TABLE calm SET (scan = 'allow')");
            assertThat(client.items("ANALYZE")).isEqualTo(3);
        }
    }

    @Test
    @Tag("ci")
    void atAmazonAnalyzeWithoutNamesSkipsAThrottledTable() throws IOException, SQLException {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = new Client(amazon.url() + "&throttleTimeout=0").script(TWO_TABLES)) {
            amazon.with(
                    (request, service) -> request.is("Scan") && request.body().contains("busy")
                            ? Answer.throttled()
                            : service.apply(request));
            assertThat(client.items("ANALYZE")).isEqualTo(3);
            assertThat(client.statement().getWarnings().getMessage()).contains("ANALYZE skips \"busy\"");
        }
    }

    @Test
    void aReadThatDiscardsNearlyAllNamesTheIndexThatHelps() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?scanLimitUnits=0").script(LOG)) {
            String where = " WHERE host = 1 AND line = 'line 7'";
            String advice = "CREATE INDEX ON log (host, line)";
            for (String start :
                    List.of("SELECT id FROM log", "SELECT COUNT(*) FROM log", "UPDATE log SET level = 'warn'")) {
                client.run(start + where);
                assertThat(client.statement().getWarnings().getSQLState()).isEqualTo("01P61");
                assertThat(client.statement().getWarnings().getMessage()).endsWith(advice);
            }
            assertThat(client.explained("advice", "SELECT id FROM log" + where)).containsExactly(advice);
            client.run(advice);
            assertThat(client.items("SELECT id FROM log" + where)).isEqualTo(1);
            client.run("CREATE INDEX ON log (line)");
            assertThat(client.items("SELECT id FROM log WHERE level = 'info' AND line < 'line 2'"))
                    .as("a wide range in place of a key is not refused")
                    .isEqualTo(1_111);
            assertThat((Throwable) client.statement().getWarnings()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ROW_NUMBER() OVER (ORDER BY id)",
                "SUM(id) OVER (ORDER BY id ROWS 3 PRECEDING)",
                "LAG(id) OVER (PARTITION BY host ORDER BY id)",
                "LEAD(id) OVER (ORDER BY id)",
                "COUNT(*) OVER (ORDER BY id)"
            })
    @Tag("ci")
    void aWindowThatEndsAtALimitHasTheRowsOfAWholeOne(String call) throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?maxIntermediateBytes=1000000").script(LOG)) {
            String query = "SELECT " + call + " FROM log WHERE host = 1 ORDER BY "
                    + (call.contains("PARTITION") ? "host, id" : "id");
            assertThat(client.run(query + " LIMIT 500"))
                    .isEqualTo(client.run(query).subList(0, 500));
        }
    }

    @Test
    void aStatementSaysThatItsBestPlanWasRefused() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?scanLimitUnits=30")) {
            for (String table : List.of("buyers", "sales", "lines")) {
                client.run("CREATE TABLE " + table
                        + " (shop INT, id INT, part INT, buyer INT, PRIMARY KEY (shop, id, part))");
                client.run("INSERT INTO " + table + " SELECT 1, g, 1, g FROM GENERATE_SERIES(1, "
                        + (table.equals("lines") ? 12_000 : 2_000) + ") g");
            }
            assertThat(client.run("""
                    SELECT SUM((SELECT SUM(l.part) FROM sales s, lines l WHERE l.shop = s.shop AND l.id = s.id AND s.shop = b.shop AND s.buyer = b.id))
                    FROM buyers b WHERE b.shop = 1""")).containsExactly("2000");
            assertThat(Stream.iterate(client.statement().getWarnings(), Objects::nonNull, SQLWarning::getNextWarning)
                            .map(SQLWarning::getSQLState))
                    .contains("01P65");
        }
    }
}
