package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.estimates.Client;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where no rollback undoes a definition, it never commits earlier writes or loses values, and a rollback says what stayed. */
@Timeout(120)
class LastingDefinitionsTest {
    private static final String SCHEMA = """
            CREATE TABLE bids (id INT PRIMARY KEY, price INT, note TEXT)
            INSERT INTO bids VALUES (1, 5, '1'), (2, 20, '2')""";

    private static String embedded(String dialect) {
        return "jdbc:partita:mem:" + UUID.randomUUID() + "?limits=amazon&dialect=" + dialect;
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "postgresql"})
    void withAmazonsLimits(String dialect) throws SQLException {
        check(embedded(dialect));
    }

    @Test
    @Tag("ci")
    void atAmazon() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            check("jdbc:partita://" + amazon.address() + "?scanPolicy=allow&consistentReads=true");
        }
    }

    private static void check(String url) throws SQLException {
        try (Client client = new Client(url).script(SCHEMA)) {
            Connection connection = client.statement().getConnection();
            assertThat(connection.getMetaData().dataDefinitionCausesTransactionCommit())
                    .isTrue();
            connection.setAutoCommit(false);
            for (String definition : List.of(
                    "ALTER TABLE bids ADD CHECK (price < 9999)",
                    "CREATE TABLE more (id INT PRIMARY KEY)",
                    "DROP TABLE bids")) {
                client.run("UPDATE bids SET price = price * 100");
                assertThatThrownBy(() -> client.run(definition)).hasFieldOrPropertyWithValue("SQLState", "25001");
                connection.rollback();
                assertThat(client.run("SELECT SUM(price) FROM bids"))
                        .as(definition)
                        .containsExactly("25");
            }
            assertThat((Throwable) connection.getWarnings()).isNull();
            connection.setAutoCommit(true);
            client.script("BEGIN\nCREATE TABLE more (id INT PRIMARY KEY)\nDELETE FROM bids\nROLLBACK");
            assertThat((Throwable) client.statement().getWarnings())
                    .hasFieldOrPropertyWithValue("SQLState", "01P05")
                    .hasMessageContaining("CREATE TABLE more");
            assertThat(client.run("SELECT id FROM bids")).hasSize(2);
            assertThat(client.run("SELECT id FROM more")).isEmpty();
            checkLosses(client);
        }
    }

    private static void checkLosses(Client client) throws SQLException {
        client.script("""
                CREATE TYPE mood AS ENUM ('ok')
                ALTER TABLE bids ADD COLUMN mood mood DEFAULT 'ok'""");
        String before = client.dump();
        for (String definition : List.of(
                "TRUNCATE bids",
                "TRUNCATE more, bids",
                "DROP TABLE more, bids",
                "ALTER TABLE bids DROP COLUMN note",
                "ALTER TABLE bids ALTER COLUMN price TYPE BIGINT USING price * 100",
                "ALTER TABLE bids RENAME COLUMN price TO cents",
                "ALTER TABLE bids SET (ttl = price)",
                "ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'",
                "DROP TYPE mood CASCADE",
                "DO $$ BEGIN TRUNCATE bids; END $$")) {
            client.run("BEGIN");
            assertThatThrownBy(() -> client.run(definition), definition)
                    .hasFieldOrPropertyWithValue("SQLState", "25001")
                    .hasMessageContaining("with autocommit");
            client.run("ROLLBACK");
        }
        Connection connection = client.statement().getConnection();
        connection.setAutoCommit(false);
        assertThatThrownBy(() -> client.run("TRUNCATE bids")).hasFieldOrPropertyWithValue("SQLState", "25001");
        connection.rollback();
        connection.setAutoCommit(true);
        assertThat(client.dump()).isEqualTo(before);

        client.script("""
                BEGIN
                ALTER TABLE bids ADD COLUMN size INT DEFAULT 3
                ALTER TABLE bids ALTER COLUMN price TYPE BIGINT
                DROP TABLE IF EXISTS absent
                TRUNCATE more
                DROP TABLE more
                COMMIT""");
        assertThat(client.run("SELECT SUM(price + size) FROM bids")).containsExactly("31");
    }

    @Test
    void aBlockKeepsItsModesAndSavepoints() throws SQLException {
        try (Client client = new Client(embedded("postgresql")).script(SCHEMA)) {
            client.statement().getConnection().setAutoCommit(false);
            client.script("""
                    SET TRANSACTION ISOLATION LEVEL SERIALIZABLE
                    SAVEPOINT first
                    ALTER TABLE bids ADD z INT
                    DELETE FROM bids WHERE id = 1
                    ROLLBACK TO first""");
            assertThat(client.statement().getWarnings().getMessage()).contains("ADD z INT");
            assertThat(client.script("RELEASE first").run("SHOW transaction_isolation"))
                    .containsExactly("serializable");
            assertThat(client.run("SELECT id FROM bids WHERE id = 1 AND z IS NULL"))
                    .containsExactly("1");
        }
    }
}
