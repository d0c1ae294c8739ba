package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.store.EndpointBill;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement reports all units that the endpoint counts for it, and passes a budget by one request at most. */
@Tag("extended")
class BillsTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private final EndpointBill bill = new EndpointBill(amazon);

    @BeforeEach
    void fill() throws SQLException {
        try (Client client = new Client(amazon.url()).script("""
    CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX gsi1 (gsi1pk STRING PARTITION KEY))
    INSERT /*+ IN_PARTS */ INTO app (pk, sk, gsi1pk, id, status, text) SELECT 'U#u' || n, 'P', 'S#OPEN', 'u' || n, 'OPEN', REPEAT('x', 3000) FROM generate_series(1, 300) g (n)
    CREATE VIEW users AS SELECT id, status FROM app WHERE sk = 'P' WITH RULES (pk = 'U#' || id, gsi1pk = 'S#' || status)""")) {
            assertThat(client.run("SELECT status FROM users WHERE id = 'u1'")).containsExactly("OPEN");
        }
        bill.reset();
    }

    @AfterEach
    void close() throws Exception {
        amazon.close();
    }

    private Client fresh(String properties) throws SQLException {
        return new Client(amazon.urlOfAnotherProcess() + "&scanPolicy=allow&" + properties);
    }

    private void assertReported(Client client) throws SQLException {
        assertThat(List.of(client.consumed().readUnits(), client.consumed().writeUnits()))
                .containsExactly(bill.readUnits(), bill.writeUnits());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    SELECT status FROM users WHERE id = 'u7' | 5
    SHOW ENTITIES FROM app | 5
    UPDATE users SET status = 'PAID' WHERE id = 'u7' | 10
    DESCRIBE app | 5
    """)
    void aSampleShrinksToTheBudget(String statement, int budget) throws SQLException {
        try (Client client = fresh("maxReadUnits=" + budget)) {
            client.run(statement);
            assertReported(client);
            assertThat(bill.readUnits()).isBetween(1.0, budget + bill.largestRead());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    SELECT COUNT(*) FROM users | 50
    SELECT /*+ SEGMENTS(8) */ SUM(LENGTH(text)) FROM app | 50
    CHECK VIEW users | 50
    UPDATE /*+ DRY_RUN */ users SET status = 'PAID' | 400
    DELETE /*+ JOB(j) */ FROM users | 700
    """)
    void readsStopAtTheBudget(String statement, int budget) throws SQLException {
        try (Client client = fresh("maxReadUnits=" + budget)) {
            Proposals.assertRefused(client, statement, "54P02");
            assertReported(client);
            assertThat(bill.readUnits()).isLessThanOrEqualTo(budget + bill.largestRead());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM users",
                "UPDATE users SET status = 'PAID'",
                "UPDATE /*+ JOB(j) */ users SET status = 'PAID'",
                "INSERT /*+ IN_PARTS */ INTO users SELECT 'v' || n, 'NEW' FROM generate_series(1, 300) g (n)"
            })
    void writesStopAtTheBudget(String statement) throws SQLException {
        try (Client client = fresh("maxWriteUnits=100")) {
            Proposals.assertRefused(client, statement, "54P06");
            assertReported(client);
            assertThat(bill.writeUnits()).isLessThanOrEqualTo(100 + 2 * bill.largestWrite());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE /*+ %s JOB(j) */ users SET status = 'PAID'",
                "DELETE /*+ %s JOB(j) */ FROM users",
                "UPDATE /*+ %s RATE(units 100000) */ users SET status = 'PAID'"
            })
    void aTrialForetellsReadsAndWrites(String write) throws SQLException {
        try (Client client = fresh("")) {
            ResultSet trial = client.statement().executeQuery(write.formatted("DRY_RUN"));
            trial.next();
            double reads = trial.getDouble("read_units");
            double writes = trial.getDouble("write_units");
            bill.reset();
            client.run(write.formatted(""));
            assertReported(client);
            assertThat(bill.readUnits()).isBetween(0.8 * reads, 1.2 * reads);
            assertThat(bill.writeUnits()).isBetween(0.8 * writes, 1.2 * writes);
        }
    }

    @Test
    void aProposalSaysThatTheBudgetPaidForNothing() throws SQLException {
        try (Client client = fresh("maxReadUnits=1")) {
            assertThat(Proposals.of(client, "app", "statement")).containsExactly("-- the budget has paid for no item");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxReadUnits=200", "maxWriteUnits=2"})
    void aJobThatCannotListItsChangesSaysThatItHasMadeNone(String budget) throws SQLException {
        try (Client client = fresh(budget);
                Client other = fresh("")) {
            assertThatThrownBy(() -> client.run("DELETE /*+ JOB(j) */ FROM users"))
                    .hasMessageContaining("The job has changed nothing");
            assertThat(other.run("SELECT COUNT(*) FROM users")).containsExactly("300");
        }
    }

    @Test
    void aWriteThroughATemporaryViewReadsNoStoredViews() throws SQLException {
        try (Client client = fresh("")) {
            client.script("""
      CREATE TEMPORARY VIEW own AS SELECT id, text FROM app WHERE sk = 'P' WITH RULES (pk = 'U#' || id)
      UPDATE own SET text = 'a' WHERE id = 'u1'""");
            List<String> requests = new CopyOnWriteArrayList<>();
            amazon.with((request, service) -> {
                requests.add(request.body());
                return service.apply(request);
            });
            client.run("UPDATE own SET text = 'a' WHERE id = 'u2'");
            assertThat(requests).isNotEmpty().noneMatch(body -> body.contains("partita_views"));
        }
    }
}
