package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Level;
import io.partita.tck.sql.store.Answer;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Attributes that one item of thousands has, so that no sample shows them. */
class RareAttributesTest {
    static Stream<Boolean> overHttp() {
        return Stream.of(false, true).limit(Level.pick(1, 2));
    }

    /** Creates the table, and returns the key of the item with the rare attributes: the last one of a scan. */
    private static String fill(Session session) throws SQLException {
        session.run("CREATE TABLE orders (id INT PRIMARY KEY, total INT) WITH (columns = 'open')");
        session.run(IntStream.range(0, 3_000)
                .mapToObj(id -> "(" + id + ", 9)")
                .collect(Collectors.joining(", ", "INSERT INTO orders VALUES ", "")));
        String id = session.rows("SELECT /*+ SEGMENTS(1) */ id FROM orders").get(2_999);
        session.run("UPDATE orders SET refund = 4, amounts = {'net': 1} WHERE id = " + id);
        assertThat(session.database().columns("orders")).containsExactly("id", "total");
        return id;
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void statementsNameThemWithoutAWarning(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            String id = fill(session);
            Map<String, String> answers = Map.of(
                    "SELECT SUM(refund) FROM orders",
                    "4",
                    "SELECT COUNT(*) FROM orders WHERE refund IS NULL",
                    "2999",
                    "SELECT COUNT(*) FROM orders WHERE refund > 5 AND amounts.net > 0",
                    "0",
                    "SELECT amounts.gross FROM orders WHERE id = " + id,
                    "MISSING",
                    "SELECT SUM(o.amounts.net) FROM (SELECT DISTINCT * FROM orders) o",
                    "1",
                    "WITH o AS (SELECT * FROM (SELECT * FROM orders) p) SELECT MAX(refund) FROM o",
                    "4",
                    "SELECT SUM(refund) FROM (SELECT * FROM orders UNION ALL SELECT * FROM orders) o",
                    "8");
            for (Map.Entry<String, String> expected : answers.entrySet()) {
                Answer answer = session.run(expected.getKey());
                assertThat(answer.rows()).as(expected.getKey()).contains(List.of(expected.getValue()));
                assertThat(answer.warnings()).as(expected.getKey()).isEmpty();
            }
            assertThat(session.run("UPDATE orders SET total = total - refund WHERE id = " + id)
                            .warnings())
                    .isEmpty();
            assertThat(session.run("DELETE FROM orders WHERE amounts IS NULL").count())
                    .contains(2_999L);
            assertThat(session.rows("SELECT total FROM orders")).containsExactly("5");
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @MethodSource("overHttp")
    void aSlipOfOneIsRefused(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            fill(session);
            assertThatThrownBy(() -> session.run("DELETE FROM orders WHERE REFUND IS NULL"))
                    .hasMessageContaining("did you mean \"refund\"");
            assertThat(session.rows("SELECT COUNT(*) FROM orders")).containsExactly("3000");
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @MethodSource("overHttp")
    void aStarWarnsOfThemAndACopyHasThem(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            String id = fill(session);
            session.run("CREATE TABLE archive (id NUMBER PARTITION KEY)");
            for (String form : List.of(
                    "SELECT * FROM orders WHERE id IN (SELECT #)",
                    "SELECT o.* FROM orders o JOIN orders p ON p.id = o.id WHERE o.id = #",
                    "WITH o AS (SELECT * FROM orders) SELECT * FROM o WHERE id = #",
                    "SELECT * FROM orders WHERE id = # UNION SELECT -1, 0",
                    "SELECT DISTINCT * FROM orders WHERE id = #",
                    "SELECT *, 1 AS moved FROM orders WHERE id = #")) {
                String query = form.replace("#", id);
                assertThat(session.run(query).warnings())
                        .as(query)
                        .singleElement()
                        .asString()
                        .startsWith("01P02");
                session.run("INSERT INTO archive " + query);
                assertThat(session.rows("DELETE FROM archive RETURNING refund"))
                        .as(query)
                        .contains("4");
            }
        }
    }

    @Test
    void aCopyThatLacksThemFails() throws SQLException {
        try (Session session = new Session(false)) {
            String id = fill(session);
            session.run("CREATE TABLE archive (id NUMBER PARTITION KEY)");
            session.run("UPDATE orders SET amounts = {'net': 1}");
            session.run("UPDATE orders SET amounts.tax = 2 WHERE id = " + id);
            for (String copy : List.of(
                    "INSERT INTO archive SELECT id, amounts.* FROM orders",
                    "CREATE TABLE flat AS SELECT id, amounts.* FROM orders",
                    "INSERT INTO archive (id, a, b) SELECT * FROM orders")) {
                assertThatThrownBy(() -> session.run(copy), copy).hasMessageContaining("the copy is incomplete");
            }
            assertThat(session.rows("SELECT COUNT(*) FROM archive")).containsExactly("0");
            assertThatThrownBy(() -> session.run("SELECT * FROM flat")).hasMessageContaining("no table");
            // The star of an earlier statement in a block does not count.
            session.run(
                    "DO $$ DECLARE r RECORD; BEGIN FOR r IN SELECT * FROM orders LOOP NULL; END LOOP; UPSERT INTO archive (id) SELECT 1; END $$");
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @MethodSource("overHttp")
    void aStatementThatWasPreparedForAnEmptyTableLearnsItsNames(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp);
                Connection connection = session.connect()) {
            session.run("CREATE TABLE users (id NUMBER PARTITION KEY)");
            try (PreparedStatement delete = connection.prepareStatement("DELETE FROM users WHERE lastlogin IS NULL")) {
                assertThat(delete.executeUpdate()).isZero();
                session.run("INSERT INTO users (id, lastLogin) VALUES (1, 5), (2, NULL)");
                assertThat(delete.executeUpdate()).isEqualTo(1);
            }
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @MethodSource("overHttp")
    void aBatchWithASlipChangesNothing(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp);
                Connection connection = session.connect()) {
            fill(session);
            try (PreparedStatement update =
                    connection.prepareStatement("UPDATE orders SET total = totl WHERE id = ?")) {
                for (int id : new int[] {-1, 1, 2}) {
                    update.setInt(1, id);
                    update.addBatch();
                }
                assertThatThrownBy(update::executeBatch)
                        .isInstanceOf(BatchUpdateException.class)
                        .hasMessageContaining("totl");
            }
            assertThat(session.rows("SELECT COUNT(total) FROM orders")).containsExactly("3000");
        }
    }
}
