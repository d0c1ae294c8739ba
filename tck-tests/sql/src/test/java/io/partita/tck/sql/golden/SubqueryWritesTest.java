package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write with a subquery depends on every column that it has read of its row. */
class SubqueryWritesTest {
    private static final List<String> CAN_PAY = List.of(
            "cash >= (SELECT price FROM fare WHERE id = 1)",
            "cash >= ALL (SELECT price FROM fare)",
            "EXISTS (SELECT 1 FROM fare WHERE price <= wallet.cash)",
            "LEAST(cash, 8) IN (SELECT price FROM fare)",
            "NOT EXISTS (SELECT 1 FROM fare WHERE price > wallet.cash)");

    private static final String READS_ITSELF = "id IN (SELECT w.id FROM wallet w WHERE w.cash >= 8)";

    private static final String PAY = "UPDATE wallet SET cash = cash - 8 WHERE id = 1 AND ";

    private static void define(Session session) throws SQLException {
        session.run("CREATE TABLE wallet (id INT PRIMARY KEY, cash INT)");
        session.run("CREATE TABLE fare (id INT PRIMARY KEY, price INT)");
        session.run("INSERT INTO fare VALUES (1, 8)");
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void withoutLocksACommitFailsIfTheRowHasChanged(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp);
                Connection late = session.database().connection(Map.of("writeLocks", "false"));
                Statement statement = late.createStatement()) {
            define(session);
            late.setAutoCommit(false);
            for (String condition :
                    Stream.concat(CAN_PAY.stream(), Stream.of(READS_ITSELF)).toList()) {
                for (String write : List.of(PAY, "DELETE FROM wallet WHERE ")) {
                    session.run("UPSERT INTO wallet VALUES (1, 10)");
                    assertThat(statement.executeUpdate(write + condition)).isEqualTo(1);
                    session.run(PAY + condition);
                    assertThatThrownBy(late::commit)
                            .as(write + condition)
                            .hasFieldOrPropertyWithValue("SQLState", "40001");
                    assertThat(session.rows("SELECT cash FROM wallet")).containsExactly("2");
                }
            }
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void concurrentStatementsNeitherOverdrawNorSkipAPayment(boolean overHttp) throws Exception {
        ExecutorService payers = Executors.newFixedThreadPool(4);
        try (Session session = new Session(overHttp)) {
            define(session);
            for (String condition : CAN_PAY) {
                session.run("UPSERT INTO wallet VALUES (1, 30 * 8 + 2)");
                Callable<Integer> payment = () -> {
                    try (Connection connection = session.connect();
                            Statement statement = connection.createStatement()) {
                        return statement.executeUpdate(PAY + condition);
                    }
                };
                int paid = 0;
                for (Future<Integer> count : payers.invokeAll(Collections.nCopies(33, payment))) {
                    paid += count.get();
                }
                assertThat(paid).as(condition).isEqualTo(30);
                assertThat(session.rows("SELECT cash FROM wallet")).containsExactly("2");
            }
        } finally {
            payers.shutdownNow();
        }
    }
}
