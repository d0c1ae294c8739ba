package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.preservation.Answers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the statements of a dashboard cost at Amazon without a mirror. */
@Tag("ci")
final class AmazonReportsTest {

    private static final Pattern UNITS = Pattern.compile("actual: ([\\d,.]+) read unit");

    @AutoClose
    private static final AmazonImitation AMAZON = new AmazonImitation(table -> true, false);

    @BeforeAll
    static void load() throws SQLException {
        try (Connection connection = connect("atomicStatements=false")) {
            Answers.run(
                    connection,
                    "CREATE TABLE depot (pk STRING PARTITION KEY, sk STRING SORT KEY)",
                    "INSERT INTO depot (pk, sk, van, kilos, note) SELECT 'VAN#' || g % 1000, 'STOP#' || g, CAST(g % 1000 AS VARCHAR), g % 7, REPEAT('x', 150) FROM GENERATE_SERIES(1, 6000) g",
                    "INSERT INTO depot (pk, sk, van, town, note) SELECT 'VAN#' || g, 'INFO', CAST(g AS VARCHAR), 'town ' || g % 5, REPEAT('x', 150) FROM GENERATE_SERIES(0, 999) g",
                    "CREATE VIEW stops AS SELECT van, SUBSTRING(sk, 6) AS id, kilos FROM depot WHERE pk = 'VAN#' || van AND begins_with(sk, 'STOP#')",
                    "CREATE VIEW vans AS SELECT van, town FROM depot WHERE pk = 'VAN#' || van AND sk = 'INFO'");
        }
    }

    private static Connection connect(String properties) throws SQLException {
        return DriverManager.getConnection(AMAZON.urlOfAnotherProcess() + "&" + properties);
    }

    private static double units(Connection connection, String query) throws SQLException {
        String plan = Answers.run(connection, "EXPLAIN ANALYZE " + query);
        Matcher units = UNITS.matcher(plan);
        assertThat(units.find()).as(plan).isTrue();
        return Double.parseDouble(units.group(1).replace(",", ""));
    }

    @Test
    void oneCachedScanServesAllChartsOfAReadOnlyTransaction() throws SQLException {
        try (Connection cached = connect("cache=true");
                Connection plain = connect("scanPolicy=allow")) {
            assertThat(units(cached, "SELECT SUM(kilos) FROM stops")).isGreaterThan(100);
            for (String chart : List.of(
                    "SELECT van, MAX(kilos) FROM stops WHERE kilos > 5 GROUP BY van ORDER BY 1",
                    "SELECT town, COUNT(*) FROM vans GROUP BY town ORDER BY 1",
                    "SELECT COUNT(*) FROM depot WHERE kilos = 3")) {
                Answers.run(cached, "BEGIN READ ONLY");
                assertThat(units(cached, chart)).as(chart).isZero();
                assertThat(Answers.run(cached, chart)).isEqualTo(Answers.run(plain, chart));
                Answers.run(cached, "COMMIT", "BEGIN");
                assertThat(units(cached, chart)).as(chart).isGreaterThan(100);
                Answers.run(cached, "ROLLBACK");
            }
        }
    }

    @Test
    void aJoinOfTwoEntitiesCostsAtMostTwoScans() throws SQLException {
        try (Connection connection = connect("scanPolicy=allow")) {
            assertThat(units(connection, "SELECT town, SUM(kilos) FROM stops JOIN vans USING (van) GROUP BY town"))
                    .isLessThan(2.1 * units(connection, "SELECT SUM(kilos) FROM stops"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT town, kilos FROM stops JOIN vans USING (van)",
                "SELECT * FROM (SELECT town, kilos FROM stops LEFT JOIN vans USING (van)) AS virtual_table",
                "SELECT kilos FROM stops WHERE van IN (SELECT van FROM vans)",
                "SELECT kilos FROM stops s WHERE EXISTS (SELECT 1 FROM vans v WHERE v.van = s.van)",
                "SELECT town, kilos FROM vans v, LATERAL (SELECT kilos FROM stops s WHERE s.van = v.van LIMIT 2) s"
            })
    void theFirstRowCostsLittle(String query) throws SQLException {
        try (Connection connection = connect("scanPolicy=allow")) {
            assertThat(units(connection, query + " LIMIT 1")).isLessThan(15);
        }
    }

    @Test
    void theRefusalOfALargeReportNamesMirrors() throws SQLException {
        try (Connection connection = connect("scanLimitUnits=10")) {
            assertThatThrownBy(() -> Answers.run(connection, "SELECT SUM(kilos) FROM stops"))
                    .hasMessageContaining("--mirror-table");
        }
    }
}
