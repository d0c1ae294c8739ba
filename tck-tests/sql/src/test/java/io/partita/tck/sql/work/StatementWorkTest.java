package io.partita.tck.sql.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.partita.pgwire.PostgresqlListener;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of statements in a session of a server, which runs them as an embedded database does. */
final class StatementWorkTest {
    /** The first execution also plans and samples, and any one may meet an expired cache. So the least counts of some are taken. */
    private static final int EXECUTIONS = 9;

    /** Bytes may differ by a little, because some values are random. */
    private static final String EXPECTED = """
            work                    KEYS     BYTES   LOOKUPS     SEEKS     STEPS   COMMITS     SYNCS HANDOVERS
            READ_BY_KEY                0         0         1         0         0         0         0         0
            READ_BY_UNIQUE             0         0         0         1         1         0         0         0
            READ_TEN_CHILDREN          0         0         0         1        10         0         0         0
            JOIN_FOUR_TABLES           0         0         4         1         2         0         0         0
            UPDATE_BY_KEY              2        80         1         0         0         1         1         0
            UPDATE_INDEXED             4       177         1         0         0         1         1         0
            INSERT_PLAIN               3       125         1         0         0         1         1         0
            INSERT_UNIQUE              5       229         1         1         0         1         1         0
            INSERT_CHILD               8       383         3         0         0         1         1         0
            INSERT_TWO_ROWS            4       200         2         0         0         1         1         0
            SELL                      16       770        15         0         0         1         1         0
            PGBENCH                    9       455         9         0         0         1         1         0
            BATCH_OF_100             413     28397       300         0         0         1         1         0
            COPY_OF_100              416     28880       502         0         0         1         1         0
            LOCK_500                   4       604      1004        16      1000         1         1         0
            LOCK_AND_UPDATE            5       163         6         0         0         1         1         0
            """;

    @ParameterizedTest
    @ValueSource(strings = {"dialect=sql", "dialect=postgresql"})
    void typicalStatementsDoTheRecordedWork(String properties) throws Exception {
        try (CountedServer server = new CountedServer()) {
            // The session then begins with the true sizes of the tables, and has no refresh to wait for.
            try (Connection loader = server.connect("execution=driver&" + properties)) {
                TypicalWork.createTables(loader);
            }
            SoftAssertions softly = new SoftAssertions();
            try (Connection session = server.connect("execution=server&silenceTimeout=60&" + properties)) {
                for (TypicalWork work : TypicalWork.values()) {
                    leastCounts(server, session, work)
                            .forEach((effort, count) -> softly.assertThat(count)
                                    .as("%s of %s", effort, work)
                                    .isCloseTo(
                                            expected(work, effort),
                                            within(effort == Effort.BYTES ? expected(work, effort) / 20 : 0)));
                }
            }
            softly.assertAll();
        }
    }

    @Test
    void theCommitOfAClientOfPostgresqlWritesNoToken() throws Exception {
        try (CountedServer server = new CountedServer();
                PostgresqlListener listener = server.listen();
                Connection client = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + listener.address().getPort()
                                + "/partita?connectTimeout=120&sslmode=disable",
                        "anna",
                        "")) {
            TypicalWork.createTables(client);

            // The keys are four rows, the size of a partition, and the position in the log.
            assertThat(leastCounts(server, client, TypicalWork.PGBENCH))
                    .containsAllEntriesOf(
                            Map.of(Effort.KEYS, 6, Effort.LOOKUPS, 7, Effort.SYNCS, 1, Effort.HANDOVERS, 0));
        }
    }

    private static int expected(TypicalWork work, Effort effort) {
        int column = List.of(EXPECTED.split("\\s+", -1)).indexOf(effort.name());
        return EXPECTED.lines()
                .map(line -> line.split(" +", -1))
                .filter(cells -> cells[0].equals(work.name()))
                .mapToInt(cells -> Integer.parseInt(cells[column]))
                .findFirst()
                .orElseThrow();
    }

    private static Map<Effort, Integer> leastCounts(CountedServer server, Connection connection, TypicalWork work)
            throws SQLException {
        Map<Effort, Integer> least = new EnumMap<>(Effort.class);
        for (int number = 1; number <= EXECUTIONS; number++) {
            work.execute(connection, number);
            server.takeCounts().forEach((effort, count) -> least.merge(effort, count, Math::min));
        }
        return least;
    }

    @Test
    void thousandsOfPlainRowsShareASync() throws Exception {
        try (CountedServer server = new CountedServer();
                Connection session = server.connect("execution=server&silenceTimeout=60");
                Statement statement = session.createStatement()) {
            statement.execute("CREATE TABLE numbers (n INT PRIMARY KEY)");
            server.takeCounts();
            insertNumbers(session, 5_000);
            assertThat(server.takeCounts()).containsEntry(Effort.SYNCS, 2);
        }
    }

    private static void insertNumbers(Connection session, int rows) throws SQLException {
        try (PreparedStatement insert = session.prepareStatement("INSERT INTO numbers VALUES (?)")) {
            for (int row = 0; row < rows; row++) {
                insert.setInt(1, row);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).containsOnly(1);
        }
    }

    @Test
    void aLoadInADraftLooksUpAndStoresEachRowOnce() throws Exception {
        try (CountedServer server = new CountedServer();
                Connection session = server.connect("execution=server&silenceTimeout=60");
                Statement statement = session.createStatement()) {
            statement.execute("CREATE TABLE numbers (n INT PRIMARY KEY)");
            server.takeCounts();
            session.setAutoCommit(false);
            statement.execute("COMMENT ON TABLE numbers IS 'loaded'");
            insertNumbers(session, 5_000);
            session.commit();

            Map<Effort, Integer> counts = server.takeCounts();
            assertThat(counts.get(Effort.LOOKUPS)).isBetween(5_000, 5_200);
            assertThat(counts.get(Effort.KEYS)).isBetween(5_000, 5_200);
            assertThat(counts.get(Effort.SYNCS)).isLessThan(30);
        }
    }
}
