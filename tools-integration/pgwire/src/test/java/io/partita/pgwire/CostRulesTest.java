package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.connect;
import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.pgwire.setting.CostRules;
import io.partita.pgwire.signin.Entrance;
import java.io.IOException;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

@Timeout(300)
class CostRulesTest {
    private static final String SCAN = "SELECT SUM(n) FROM sales";
    private static final String HINTED = "SELECT /*+ SCAN(allow) */ SUM(n) FROM sales";
    private static final Map<String, String> LIMITS =
            Map.of("scanLimitUnits", "0", "maxReadUnits", "500", "queryTimeout", "200");

    private final ServedPorts ports = new ServedPorts();
    private final AtomicLong now = new AtomicLong();

    @BeforeEach
    void fill() throws Exception {
        try (Connection connection = connect(ports.listen(ports.own(Map.of())), "")) {
            run(
                    connection,
                    "CREATE TABLE sales (id INT PRIMARY KEY, n INT, note TEXT)",
                    "INSERT INTO sales SELECT i, 1, REPEAT('x', 4000) FROM generate_series(1, 30) i");
        }
    }

    @AfterEach
    void stop() throws IOException {
        ports.close();
    }

    private PostgresqlListener listen(Entrance entrance, boolean allowsLoosening, long unitsPerHour)
            throws IOException {
        return ports.listen(new PostgresqlListener.Options(
                entrance, new CostRules(allowsLoosening, unitsPerHour, "--pg-", now::get), null, ServedPorts.PATIENT));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionLoosensLimitsOnlyIfTheOperatorAllowsIt(boolean isGateway) throws Exception {
        Entrance entrance = isGateway ? ports.gateway(LIMITS, false) : ports.own(LIMITS);
        PostgresqlListener fixed = listen(entrance, false, 0);
        try (Connection free = connect(listen(entrance, true, 0), "");
                Connection bound = connect(fixed, "")) {
            assertThat(run(free, SCAN, HINTED, "SET partita.scan_policy = allow", SCAN, "RESET ALL", SCAN))
                    .isEqualTo("!54P01 30 #0 30 #0 !54P01");
            assertThatThrownBy(() -> bound.createStatement().execute(SCAN))
                    .hasMessageContaining("--pg-property scanLimitUnits=")
                    .hasMessageNotContaining("SCAN(allow)");
            for (String text : List.of(
                    HINTED,
                    "ALTER TABLE sales SET (scan = 'allow')",
                    "CREATE VIEW total AS " + HINTED,
                    "EXPLAIN ANALYZE " + HINTED,
                    "DELETE /*+ SCAN(warn) */ FROM sales WHERE n = 2")) {
                assertThat(run(bound, text)).as(text).isEqualTo("!54P01");
            }
            for (String setting : List.of(
                    "scanPolicy = warn",
                    "scanLimitUnits = 1",
                    "maxReadUnits = 0",
                    "maxReadUnits = 501",
                    "scanPreviewItems = 999999",
                    "queryTimeout = 0")) {
                assertThat(run(bound, "SET partita." + setting)).as(setting).isEqualTo("!42501");
            }
            assertThat(run(
                            bound,
                            "SELECT /*+ BUDGET(units 501) */ n FROM sales WHERE id = 1",
                            "SET statement_timeout = '1h'",
                            "SHOW statement_timeout",
                            "SHOW partita.password"))
                    .isEqualTo("!54P02 #0 200s !42704");
            assertThat(run(
                            bound,
                            "SET partita.maxReadUnits = 1",
                            "SHOW partita.max_read_units",
                            "SELECT n FROM sales WHERE id IN (1, 2, 3, 4)"))
                    .isEqualTo("#0 1 !54P02");
            assertThatThrownBy(() -> connect(fixed, "options=-c%20partita.scanPolicy=allow"))
                    .hasMessageContaining("can only tighten");
        }
    }

    @Test
    void theSamplesOfTheCatalogAreChargedAndRationed() throws Exception {
        String columns = "SELECT COUNT(*) FROM information_schema.columns WHERE table_name = 'notes'";
        try (Connection connection = connect(ports.listen(ports.own(Map.of())), "")) {
            run(
                    connection,
                    "CREATE TABLE notes (id NUMBER PARTITION KEY)",
                    "INSERT INTO notes (id, body) SELECT i, REPEAT('x', 800) FROM generate_series(1, 900) i");
        }
        // One sample costs about 90 read units.
        try (Connection poor = connect(listen(ports.own(Map.of()), false, 25), "");
                Connection rich = connect(listen(ports.own(Map.of()), false, 2_000), "")) {
            assertThat(run(poor, columns, SCAN)).isEqualTo("2 !53400");
            for (int refresh = 0; refresh < 40; refresh++) {
                assertThat(run(rich, columns)).isEqualTo("2");
            }
            assertThat(run(rich, SCAN)).isEqualTo("30");
        }
    }

    @Test
    void aReadOnlyPortStaysSo() throws Exception {
        try (Connection connection = connect(listen(ports.own(Map.of("readOnly", "true")), false, 0), "")) {
            assertThat(run(
                            connection,
                            "SET partita.readOnly = false",
                            "DROP TABLE sales",
                            "COPY sales FROM STDIN",
                            "BEGIN READ WRITE; DELETE FROM sales",
                            "END",
                            SCAN))
                    .isEqualTo("!42501 !25006 !25006 !25006 #0 30");
            assertThat(connection
                            .unwrap(PGConnection.class)
                            .getCopyAPI()
                            .copyOut("COPY sales TO STDOUT", new StringWriter()))
                    .isEqualTo(30);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allSessionsShareAnAllowanceThatTimeRefills(boolean isGateway) throws Exception {
        PostgresqlListener listener =
                listen(isGateway ? ports.gateway(Map.of(), false) : ports.own(Map.of()), true, 25);
        try (Connection first = connect(listener, "");
                Connection second = connect(listener, "")) {
            assertThat(run(first, SCAN)).isEqualTo("30");
            assertThat(run(second, SCAN, "SELECT (" + SCAN + ")", "SELECT 1")).isEqualTo("!53400 !53400 1");
            now.addAndGet(Duration.ofHours(3).toNanos());
            assertThat(run(second, SCAN)).isEqualTo("30");
        }
    }

    @Test
    void theBudgetOfWritesNamesItsOwnSetting() throws Exception {
        try (Connection bound = connect(
                        listen(
                                ports.gateway(Map.of("maxWriteUnits", "1", "atomicStatements", "false"), false),
                                false,
                                0),
                        "");
                Statement statement = bound.createStatement()) {
            assertThatThrownBy(() -> statement.execute("DELETE FROM sales"))
                    .hasMessageContaining("property maxWriteUnits=N");
        }
    }

    @Test
    void definitionsAndAdvisoryLocksKeepToTheLimits() throws Exception {
        try (Connection bound = connect(listen(ports.gateway(Map.of("maxReadUnits", "10"), false), false, 0), "");
                Connection reader = connect(listen(ports.gateway(Map.of("readOnly", "true"), false), false, 0), "")) {
            assertThat(run(
                            bound,
                            "ALTER TABLE sales ADD CHECK (n > 0)",
                            "ALTER TABLE sales SET (stream = 'keys')",
                            "TRUNCATE sales",
                            "UPDATE sales SET n = 0 WHERE id = 1"))
                    .isEqualTo("!54P02 #0 !54P02 #1");
            assertThat(run(reader, "SELECT pg_advisory_lock(1)", SCAN)).isEqualTo("!25006 29");
        }
    }
}
