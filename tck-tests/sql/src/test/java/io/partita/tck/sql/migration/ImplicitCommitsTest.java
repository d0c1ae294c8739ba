package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.ServerHome;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where definitions commit, one that fails commits nothing, and a rollback says what stayed. */
@Timeout(120)
class ImplicitCommitsTest {
    private static final String SCHEMA = """
    CREATE TABLE bids (id INT PRIMARY KEY, price INT, note TEXT)
    INSERT INTO bids VALUES (1, 5, '1'), (2, 20, '2')""";

    private static String embedded(String dialect) {
        return "jdbc:partita:mem:" + UUID.randomUUID() + "?dialect=" + dialect;
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "postgresql"})
    void inThisProcess(String dialect) throws SQLException {
        check(embedded(dialect));
    }

    @Test
    @Tag("ci")
    void inASession() throws SQLException {
        ServerHome home = new ServerHome();
        try {
            String url = home.open() + "?execution=server";
            check(url);
            checkLocks(url + "&dialect=postgresql&tablePrefix=locked_");
        } finally {
            home.close();
        }
    }

    @Test
    @Tag("ci")
    void atAmazon() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            String url = "jdbc:partita://" + amazon.address() + "?scanPolicy=allow&consistentReads=true";
            check(url);
            try (Client client = new Client(url + "&edition=2")
                    .script("BEGIN\nCREATE TABLE more (id INT PRIMARY KEY)\nDELETE FROM bids")) {
                assertThat(client.statement().getConnection().getMetaData().dataDefinitionCausesTransactionCommit())
                        .isTrue();
                assertThatThrownBy(() -> client.run("DROP TABLE more"))
                        .hasFieldOrPropertyWithValue("SQLState", "25001");
                client.run("ROLLBACK");
                assertThat(client.statement().getWarnings().getMessage()).contains("CREATE TABLE more");
                assertThat(client.run("SELECT id FROM bids")).hasSize(2);
            }
        }
    }

    private static void check(String url) throws SQLException {
        try (Client client = new Client(url).script(SCHEMA)) {
            Connection connection = client.statement().getConnection();
            connection.setAutoCommit(false);
            for (String change : List.of(
                    "ADD CHECK (price < 999)",
                    "ADD UNIQUE (note)",
                    "ALTER note TYPE INT USING CAST(note AS INT)",
                    "ADD n INT NOT NULL",
                    "ADD FOREIGN KEY (price) REFERENCES bids",
                    "DROP COLUMN nothing")) {
                client.run("UPDATE bids SET price = price * 100, note = 'x'");
                assertThatThrownBy(() -> client.run("ALTER TABLE bids " + change))
                        .isInstanceOf(SQLException.class);
                connection.rollback();
                assertThat(client.run("SELECT SUM(price) FROM bids")).as(change).containsExactly("25");
            }
            assertThat((Throwable) connection.getWarnings()).isNull();
            client.script("UPDATE bids SET price = 1\nALTER TABLE bids ADD CHECK (price < 2)\nDELETE FROM bids");
            connection.rollback();
            assertThat(connection.getWarnings().getMessage()).contains("ADD CHECK (price < 2)", "the writes before");
            assertThat(client.run("SELECT SUM(price) FROM bids")).containsExactly("2");
        }
    }

    @Test
    void aBlockKeepsItsModesAndSavepoints() throws SQLException {
        try (Client client = new Client(embedded("postgresql")).script(SCHEMA)) {
            client.statement().getConnection().setAutoCommit(false);
            client.script("""
    SET TRANSACTION ISOLATION LEVEL SERIALIZABLE
    SAVEPOINT first
    DELETE FROM bids WHERE id = 1
    ALTER TABLE bids ADD z INT
    DELETE FROM bids
    ROLLBACK TO first""");
            assertThat(client.statement().getWarnings().getMessage()).contains("ADD z INT");
            assertThat(client.script("RELEASE first").run("SHOW transaction_isolation"))
                    .containsExactly("serializable");
            assertThat(client.run("SELECT id FROM bids")).containsExactly("2");
        }
    }

    @Test
    void aBlockKeepsItsExplicitLocks() throws SQLException {
        checkLocks(embedded("postgresql"));
    }

    private static void checkLocks(String url) throws SQLException {
        String attempt = "SELECT CAST(pg_try_advisory_xact_lock(7) AS INT)";
        try (Client client = new Client(url + "&lockTimeout=600").script(SCHEMA);
                Client other = new Client(url + "&lockTimeout=0")) {
            client.statement().getConnection().setAutoCommit(false);
            for (String end : List.of(
                    "ROLLBACK", "COMMIT", "ALTER TABLE bids RENAME TO gone\nDROP TABLE gone\n" + SCHEMA + "\nCOMMIT")) {
                client.script("""
       SELECT pg_advisory_xact_lock(7)
       LOCK TABLE bids
       SELECT * FROM bids WHERE id = 1 FOR UPDATE
       UPDATE bids SET price = 1
       ALTER TABLE bids ADD z INT DEFAULT 1
       CREATE INDEX by_two ON bids (price, z, id)
       ALTER TABLE bids DROP COLUMN z""");
                assertThat(other.run(attempt)).containsExactly("0");
                assertThatThrownBy(() -> other.run("UPDATE bids SET price = 2"))
                        .hasFieldOrPropertyWithValue("SQLState", "55P03");
                client.script(end + "\nSELECT id FROM bids");
                assertThat(other.script("UPDATE bids SET price = 2").run(attempt))
                        .containsExactly("1");
            }
            client.script("LOCK TABLE bids\nDROP TABLE bids\nCOMMIT");
        }
    }
}
