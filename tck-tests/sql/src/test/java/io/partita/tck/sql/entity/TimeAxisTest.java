package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.GatewayClient;
import io.partita.tck.sql.store.EndpointBill;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Through an unedited proposal, a BI tool finds a column of times, and pays for a period what the application pays. */
@Tag("ci")
class TimeAxisTest {
    /** As Superset writes it. */
    private static final String CHART = """
    SELECT DATE_TRUNC('hour', seen) AS seen, sum(kilos) AS "SUM(kilos)" FROM public.depot_van_stop
    WHERE van IN ('v1') AND seen >= TO_TIMESTAMP('2026-01-02 12:00:00.000000', 'YYYY-MM-DD HH24:MI:SS.US')
    AND seen < TO_TIMESTAMP('2026-01-02 18:00:00.000000', 'YYYY-MM-DD HH24:MI:SS.US')
    GROUP BY DATE_TRUNC('hour', seen) ORDER BY "SUM(kilos)" DESC LIMIT 10000""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    TO_CHAR(t, 'YYYY-MM-DD"T"HH24:MI:SS".000Z"') | 2026-01-02T12 | 2026-01-02T18
    TO_CHAR(t, 'YYYY-MM-DD"T"HH24:MI:SS".000000+0000"') | 2026-01-02T12 | 2026-01-02T18
    TO_CHAR(t, 'YYYY-MM-DD"T"HH24:MI:SS"-05:00"') | 2026-01-02T07 | 2026-01-02T13
    UNIX_TIMESTAMP(t) * 1000 | 1767355200000 | 1767376799999
    """)
    void aPeriodCostsWhatTheQueryOfTheApplicationCosts(String time, String from, String until) throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = new Client(amazon.url() + "&timeZone=UTC")) {
            client.script("""
      CREATE TABLE depot (pk STRING PARTITION KEY, sk STRING SORT KEY)
      INSERT INTO depot (pk, sk, van, seen, kilos, note) SELECT 'VAN#v1', 'STOP#' || @, 'v1', @, 2, REPEAT('x', 3000) \
          FROM (SELECT TIMESTAMP '2026-01-01' + n * INTERVAL '1' HOUR AS t FROM generate_series(0, 79) g (n)) x""".replace("@", time));
            Proposals.create(client, "depot");
            EndpointBill bill = new EndpointBill(amazon);
            Connection driver = client.statement().getConnection();
            assertThat(types(driver, "DATA_TYPE")).containsExactly(String.valueOf(Types.TIMESTAMP));

            String own = "SELECT kilos FROM depot WHERE pk = 'VAN#v1' AND sk BETWEEN 'STOP#" + from + "' AND 'STOP#"
                    + until + "'";
            double units = units(driver, own, 6, bill);
            assertThat(units(driver, CHART, 6, bill)).isEqualTo(units);

            try (GatewayClient gateway = new GatewayClient(amazon.url() + "&timeZone=UTC");
                    Statement tool = gateway.connection().createStatement()) {
                tool.execute("SET TIME ZONE 'UTC'");
                assertThat(types(gateway.connection(), "TYPE_NAME")).containsExactly("timestamptz");
                assertThat(tool.executeQuery(CHART).getMetaData().getColumnTypeName(1))
                        .isEqualTo("timestamptz");
                assertThat(units(gateway.connection(), CHART, 6, bill))
                        .isEqualTo(units(gateway.connection(), own, 6, bill));
                String latest = "SELECT seen FROM depot_van_stop WHERE van = 'v1' ORDER BY seen DESC LIMIT 1";
                assertThat(EntityViewsTest.column(tool.executeQuery(latest), "seen"))
                        .singleElement()
                        .asString()
                        .startsWith("2026-01-04 ")
                        .endsWith("+00");
                assertThat(units(gateway.connection(), latest, 1, bill))
                        .isEqualTo(units(
                                gateway.connection(),
                                "SELECT seen FROM depot WHERE pk = 'VAN#v1' ORDER BY sk DESC LIMIT 1",
                                1,
                                bill));
            }
        }
    }

    private static List<String> types(Connection connection, String property) throws SQLException {
        return EntityViewsTest.column(
                connection.getMetaData().getColumns(null, null, "depot_van_stop", "seen"), property);
    }

    /** The units that the endpoint bills for the queries of the table. Samples and the definition of the view are read by scans. */
    private static double units(Connection connection, String query, int rows, EndpointBill bill) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(query);
            bill.reset();
            ResultSet result = statement.executeQuery(query);
            assertThat(EntityViewsTest.column(result, result.getMetaData().getColumnLabel(1)))
                    .hasSize(rows);
            return bill.readUnits();
        }
    }
}
