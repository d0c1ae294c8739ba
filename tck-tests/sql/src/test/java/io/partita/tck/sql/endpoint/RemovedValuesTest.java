package io.partita.tck.sql.endpoint;

import static io.partita.tck.sql.endpoint.DoctoredDatabase.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements that move or drop attributes, embedded and at Amazon. */
@Tag("ci")
class RemovedValuesTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    @AfterEach
    void close() throws Exception {
        amazon.close();
    }

    private Connection connect(boolean atAmazon) throws SQLException {
        return DriverManager.getConnection(atAmazon ? amazon.url() : "jdbc:partita:mem:" + UUID.randomUUID());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMoveLeavesAnItemThatHasNothingToMove(boolean atAmazon) throws SQLException {
        try (Connection connection = connect(atAmazon)) {
            run(connection, "CREATE TABLE users (id NUMBER PARTITION KEY)");
            for (String move : List.of(
                    "SET email = mail REMOVE mail",
                    "SET email = LOWER(mail) REMOVE mail",
                    "SET email = mail REMOVE mail WHERE id = 1",
                    "SET email = mail REMOVE mail WHERE id IN (SELECT id FROM users)")) {
                run(connection, "UPSERT INTO users VALUE {'id': 1, 'email': 'a'}");
                run(connection, "UPSERT INTO users VALUE {'id': 2, 'mail': 'b', 'email': 'x'}");
                run(connection, "UPSERT INTO users VALUE {'id': 3}");
                run(connection, "UPSERT INTO users VALUE {'id': 4, 'mail': NULL, 'email': 'x'}");
                run(connection, "UPDATE users " + move);
                connection.setAutoCommit(false);
                run(connection, "UPDATE users " + move.replace("id = 1", "id > 0"));
                connection.setAutoCommit(true);
                assertThat(run(connection, "SELECT COALESCE(email, TYPEOF(email), 'none') FROM users ORDER BY id"))
                        .as(move)
                        .containsExactly("a", "b", "MISSING", "NULL");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    SET n = n + extra REMOVE extra               | 5 7
    SET n = m.x REMOVE m                         | 5 3
    SET n = m.x REMOVE m.x                       | 5 3
    SET n = COALESCE(extra, 0) REMOVE extra      | 0 2
    SET n = extra REMOVE m                       | - 2
    """)
    void onlyAnUnknownValueOfARemovedAttributeIsLeftOut(String update, String values) throws SQLException {
        try (Connection connection = connect(false)) {
            run(connection, "CREATE TABLE t (id NUMBER PARTITION KEY)");
            run(connection, "INSERT INTO t VALUE {'id': 1, 'n': 5}");
            run(connection, "INSERT INTO t VALUE {'id': 2, 'n': 5, 'extra': 2, 'm': {'x': 3}}");
            run(connection, "UPDATE t SET m = {} WHERE id = 1");
            run(connection, "UPDATE t " + update);
            assertThat(run(connection, "SELECT COALESCE(CAST(n AS VARCHAR), '-') FROM t ORDER BY id"))
                    .containsExactly(values.split(" "));
        }
    }

    @Test
    void indexesAndRulesFollowWhatAMoveLeaves() throws SQLException {
        try (Connection connection = connect(false)) {
            run(connection, "CREATE TABLE t (id INT PRIMARY KEY, email TEXT NOT NULL UNIQUE, mail TEXT)");
            run(connection, "CREATE INDEX by_mail ON t (UPPER(email))");
            run(connection, "INSERT INTO t (id, email) VALUES (1, 'a')");
            run(connection, "UPDATE t SET email = mail REMOVE mail");
            assertThat(run(connection, "SELECT id FROM t WHERE UPPER(email) = 'A'"))
                    .containsExactly("1");

            run(connection, "CREATE TABLE app (pk STRING PARTITION KEY)");
            run(connection, "INSERT INTO app VALUE {'pk': 'U#1', 'id': '1', 'email': 'a', 'g': 'M#a'}");
            run(connection, "INSERT INTO app VALUE {'pk': 'U#2', 'id': '2', 'mail': 'b'}");
            run(connection, "CREATE VIEW users AS SELECT * FROM app WITH RULES (pk = 'U#' || id, g = 'M#' || email)");
            run(connection, "UPDATE users SET email = mail REMOVE mail");
            assertThat(run(connection, "SELECT email || g FROM app ORDER BY pk"))
                    .containsExactly("aM#a", "bM#b");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDroppedColumnOfADocumentTableTakesItsValues(boolean atAmazon) throws SQLException {
        try (Connection connection = connect(atAmazon)) {
            run(connection, "CREATE TABLE people (id NUMBER PARTITION KEY, ssn STRING, zip STRING)");
            run(connection, "INSERT INTO people VALUE {'id': 1, 'ssn': '7', 'zip': '8', 'city': 'Oslo'}");
            run(connection, "CREATE VIEW secrets AS SELECT ssn FROM people");
            assertThatThrownBy(() -> run(connection, "ALTER TABLE people DROP COLUMN ssn"))
                    .hasMessageContaining("secrets");
            run(connection, "ALTER TABLE people DROP COLUMN ssn CASCADE");
            run(connection, "ALTER TABLE people DROP COLUMN zip, ADD COLUMN zip ANY");
            assertThat(run(connection, "SELECT VALUE p FROM people p"))
                    .singleElement()
                    .asString()
                    .contains("Oslo", "zip")
                    .doesNotContain("ssn");
            try (Statement statement = connection.createStatement()) {
                assertThat(statement
                                .executeQuery("SELECT * FROM people")
                                .getMetaData()
                                .getColumnCount())
                        .isEqualTo(3);
            }
            run(connection, "INSERT INTO people VALUE {'id': 2, 'ssn': '9'}");
            assertThat(run(connection, "SELECT ssn FROM people WHERE ssn IS NOT NULL"))
                    .containsExactly("9");
        }
    }
}
