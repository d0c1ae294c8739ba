package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.tck.sql.estimates.Client;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** At Amazon, a statement writes all its rows or none, and its refusal prints a statement that works. */
@Tag("ci")
@Timeout(300)
class WholeStatementsTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private Client client;

    @BeforeEach
    void fill() throws SQLException {
        client = new Client(amazon.url()).script("""
                CREATE TABLE prices (id NUMBER PARTITION KEY)
                INSERT /*+ IN_PARTS */ INTO prices (id, price) SELECT g, 1 FROM generate_series(1, 120) AS t(g)""");
    }

    @AfterEach
    void close() throws SQLException, IOException {
        client.close();
        amazon.close();
    }

    private List<String> prices() throws SQLException {
        return client.run("SELECT id || ' ' || price FROM prices ORDER BY id");
    }

    /** Returns the message. */
    private String refused(String statement, String state) throws SQLException {
        List<String> before = prices();
        SQLException refusal = catchThrowableOfType(SQLException.class, () -> client.run(statement));
        assertThat((Throwable) refusal).as(statement).hasFieldOrPropertyWithValue("SQLState", state);
        assertThat(prices()).as(statement).isEqualTo(before);
        return refusal.getMessage();
    }

    private String cure(String statement) throws SQLException {
        String message = refused(statement, "54P04");
        return message.substring(message.lastIndexOf(": ") + 2);
    }

    @Test
    void aFailureKeepsNoRow() throws SQLException {
        refused("INSERT INTO prices (id, price) VALUES (201, 1), (202, 1), (201, 1), (203, 1)", "23505");
        refused("UPDATE prices SET price = 10 / (id - 30) WHERE id <= 60", "22012");

        client.run("UPDATE prices SET price = CAST('n/a' AS VARCHAR) WHERE id = 120");
        refused("UPDATE prices SET price = price * 100", "42804");
    }

    @Test
    void aTokenThatExpiresKeepsNoRow() throws SQLException {
        AtomicInteger allowed = new AtomicInteger(25);
        amazon.with((request, service) ->
                (request.is("UpdateItem") && allowed.decrementAndGet() < 0) || request.is("TransactWriteItems")
                        ? Answer.error(400, "ExpiredTokenException")
                        : service.apply(request));
        refused("UPDATE prices SET price = price * 100 WHERE id <= 60", "28000");
    }

    @Test
    void thePrintedJobDoesTheWorkOfEachKindOfWrite() throws SQLException {
        for (String statement : List.of(
                "UPDATE prices SET price = price + 1",
                "-- first; update\n update /*+ SCAN(allow) */ prices SET price = price + 1",
                "WITH step AS (SELECT LENGTH(REPLACE('a', 'b', 'c')) AS n) UPDATE prices SET price = price + n FROM step",
                "MERGE INTO prices USING generate_series(1, 120) AS t(g) ON id = g WHEN MATCHED THEN UPDATE SET price = price + 1",
                "INSERT INTO prices (id, price) SELECT g, 5 FROM generate_series(121, 240) AS t(g)",
                "DELETE FROM prices WHERE id > 120")) {
            String job = cure(statement);
            assertThat(job).contains("JOB(");
            assertThat(client.statement().executeUpdate(job)).as(job).isEqualTo(120);
        }
        assertThat(prices()).hasSize(120).allMatch(row -> row.endsWith(" 5"));
    }

    @Test
    void whatNoJobCanDoGetsAnotherCure() throws SQLException {
        assertThat(refused("UPDATE prices SET price = 2 RETURNING id", "54P04")).contains("atomicStatements=false");

        client.script("""
                CREATE TABLE carts (id INT PRIMARY KEY)
                CREATE TABLE lines (id INT PRIMARY KEY, cart INT REFERENCES carts ON DELETE CASCADE)
                INSERT /*+ IN_PARTS */ INTO carts SELECT g FROM generate_series(1, 101) AS t(g)
                INSERT INTO lines VALUES (1, 1)""");
        String inParts = cure("DELETE FROM carts");
        assertThat(inParts).isEqualTo("DELETE /*+ IN_PARTS */ FROM carts");
        assertThat(client.statement().executeUpdate(inParts)).isEqualTo(101);
        assertThat(client.run("SELECT id FROM lines")).isEmpty();
    }

    @Test
    void aStatementInPartsReportsWhatItWrote() throws SQLException {
        assertThatThrownBy(() -> client.run("INSERT /*+ IN_PARTS */ INTO prices (id, price) VALUES (201, 1), (1, 1)"))
                .hasMessageContaining("1 row was written");
        client.run("BEGIN");
        refused("UPDATE /*+ IN_PARTS */ prices SET price = 2", "0AP01");
    }

    @Test
    void batchesAndDumpsStayLoads() throws SQLException {
        String dump = client.dump();
        String rows = dump.substring(dump.indexOf("INSERT "), dump.indexOf(';', dump.indexOf("INSERT ")));
        client.run("TRUNCATE prices");
        assertThat(client.statement().executeUpdate(rows)).isEqualTo(120);

        try (PreparedStatement insert =
                client.statement().getConnection().prepareStatement("INSERT INTO prices (id, price) VALUES (?, 1)")) {
            for (int id = 120; id <= 240; id++) {
                insert.setInt(1, id);
                insert.addBatch();
            }
            assertThat(catchThrowableOfType(BatchUpdateException.class, insert::executeBatch)
                            .getUpdateCounts())
                    .startsWith(Statement.EXECUTE_FAILED, 1)
                    .containsOnlyOnce(Statement.EXECUTE_FAILED);
        }
        assertThat(prices()).hasSize(240);
    }

    @Test
    void unsafeValuesAreRefusedAndOnlyFalseWritesRowByRow() throws SQLException {
        assertThatThrownBy(() -> DriverManager.getConnection(amazon.url() + "&atomicStatements=auto"))
                .hasMessageContainingAll("is gone", "IN_PARTS");
        assertThatThrownBy(() -> DriverManager.getConnection(amazon.url() + "&unknownNames=warn"))
                .hasMessageContainingAll("is gone", "ADD COLUMN");
        try (Client atomic = new Client(amazon.url() + "&atomicStatements=true");
                Client rowByRow = new Client(amazon.url() + "&atomicStatements=false")) {
            assertThatThrownBy(() -> atomic.run("DELETE FROM prices")).hasFieldOrPropertyWithValue("SQLState", "54P04");
            assertThat(rowByRow.statement().executeUpdate("DELETE FROM prices")).isEqualTo(120);
        }
    }
}
