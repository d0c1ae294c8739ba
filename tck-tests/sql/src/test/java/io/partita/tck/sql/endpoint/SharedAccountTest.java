package io.partita.tck.sql.endpoint;

import static io.partita.tck.sql.endpoint.DoctoredDatabase.rows;
import static io.partita.tck.sql.endpoint.DoctoredDatabase.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.remote.doctored.AmazonImitation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Applications that share an account, a server or a directory. */
@Timeout(90)
@Tag("ci")
class SharedAccountTest {
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE owners (id SERIAL PRIMARY KEY, mail TEXT UNIQUE)",
            "CREATE TABLE pets (owner INT REFERENCES owners ON DELETE CASCADE, day DATE, n INT, PRIMARY KEY (owner, day, n))",
            "CREATE INDEX by_n ON pets (n)",
            "CREATE VIEW mails AS SELECT mail FROM owners",
            "DROP TABLE IF EXISTS t",
            "INSERT INTO owners (mail) VALUES ('ada')",
            "INSERT INTO pets VALUES (1, '2026-01-01', 1)");

    private static void use(Connection connection) throws SQLException {
        for (String statement : SCHEMA) {
            run(connection, statement);
        }
        assertThatThrownBy(() -> run(connection, "INSERT INTO owners (mail) VALUES ('ada')"))
                .hasMessageContaining("owners_mail_key");
        assertThat(run(connection, "SELECT /*+ CONSISTENT */ * FROM MAILS")).containsExactly("ada");
        assertThat(rows(connection.getMetaData().getTables(null, null, "%", new String[] {"TABLE"})))
                .extracting(row -> row.split("\\|", -1)[2])
                .containsExactly("owners", "pets");
    }

    @Test
    void aPolicyForThePrefixIsEnough() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> table.startsWith("shop_"), true);
                Connection connection = DriverManager.getConnection(amazon.url() + "&tablePrefix=shop_")) {
            amazon.store()
                    .createTable(
                            TableDefinition.of("owners", new KeySchema(new KeyAttribute("id", AttributeType.S), null)));
            use(connection);
            run(connection, "DELETE FROM owners WHERE id = 1");
            assertThat(run(connection, "SELECT /*+ CONSISTENT */ * FROM pets")).isEmpty();
            assertThat(amazon.store().listTables())
                    .contains("shop_owners", "shop_partita_schemas", "shop_partita_sequences");
            assertThat(connection.getClientInfo("MayDropAll")).isEqualTo("true");
        }
    }

    @Test
    void aPolicyForTheOwnTablesIsEnoughWithoutConstraints() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> table.startsWith("orders"), true);
                Connection connection = DriverManager.getConnection(amazon.url())) {
            amazon.store()
                    .createTable(
                            TableDefinition.of("others", new KeySchema(new KeyAttribute("id", AttributeType.S), null)));
            for (String statement : List.of(
                    "DROP TABLE IF EXISTS orders2",
                    "CREATE TABLE orders (id INT PRIMARY KEY, n INT)",
                    "CREATE INDEX by_n ON orders (n)",
                    "INSERT INTO orders VALUES (1, 2)",
                    "DROP INDEX by_n",
                    "SHOW TABLES")) {
                run(connection, statement);
            }
            assertThat(run(connection, "SELECT /*+ CONSISTENT */ n FROM ORDERS"))
                    .containsExactly("2");
            assertThatThrownBy(() -> run(connection, "ALTER TABLE orders ADD UNIQUE (n)"))
                    .isInstanceOf(SQLInvalidAuthorizationSpecException.class);
            assertThat(run(connection, "INSERT INTO orders VALUES (2, 2) RETURNING n"))
                    .containsExactly("2");
            assertThat(connection.getClientInfo("MayDropAll")).isEqualTo("false");
        }
    }

    @Test
    void prefixesDoNotSeeEachOther() throws SQLException {
        String url = "jdbc:partita:mem:shared-account";
        try (Connection first = DriverManager.getConnection(url + "?tablePrefix=a_");
                Connection second = DriverManager.getConnection(url + "?tablePrefix=b_");
                Connection all = DriverManager.getConnection(url)) {
            use(first);
            use(second);
            run(first, "ALTER TABLE pets RENAME TO animals");
            run(first, "DROP TABLE owners, animals CASCADE");
            assertThat(run(all, "SELECT mail FROM b_owners")).containsExactly("ada");
            assertThat(run(all, "SELECT n FROM b_pets WHERE owner = 1 AND day = '2026-01-01' AND n = 1"))
                    .containsExactly("1");
            assertThatThrownBy(() -> run(all, "DELETE FROM b_owners")).hasMessageContaining("tablePrefix=b_");
        }
        assertThatThrownBy(() -> DriverManager.getConnection(url + "?tablePrefix=a b"))
                .hasMessageContaining("tablePrefix");
    }

    private static void assertOnlyThePrefixChangesItsTables(String url) throws SQLException {
        try (Connection shop = DriverManager.getConnection(url + "&tablePrefix=shop_");
                Connection all = DriverManager.getConnection(url);
                Connection partiql = DriverManager.getConnection(url + "&dialect=partiql")) {
            use(shop);
            for (String statement : List.of(
                    "DELETE FROM shop_owners WHERE id = 1",
                    "DELETE FROM shop_owners WHERE id IN (SELECT owner FROM shop_pets)",
                    "MERGE INTO shop_owners o USING shop_pets p ON o.id = p.owner WHEN MATCHED THEN DELETE",
                    "TRUNCATE shop_owners CASCADE",
                    "DROP TABLE shop_owners",
                    "DROP TABLE shop_owners CASCADE",
                    "ALTER TABLE shop_owners RENAME TO shop_people",
                    "ALTER TABLE shop_owners DROP COLUMN mail",
                    "CHECK TABLE shop_owners",
                    "CREATE TABLE cars (id INT PRIMARY KEY, owner INT REFERENCES shop_owners)")) {
                assertThatThrownBy(() -> run(all, statement), statement).hasMessageContaining("tablePrefix=shop_");
            }
            assertThatThrownBy(() -> run(partiql, "DELETE FROM shop_owners WHERE id = 1"))
                    .hasMessageContaining("tablePrefix=shop_");
            assertThat(run(shop, "SELECT mail FROM owners JOIN pets ON owner = id"))
                    .containsExactly("ada");
        }
    }

    @Test
    void onlyThePrefixChangesItsTables() throws SQLException {
        String url = "jdbc:partita:mem:own-prefix?consistentReads=true";
        try (Connection all = DriverManager.getConnection(url)) {
            assertOnlyThePrefixChangesItsTables(url);
            run(all, "DROP TABLE shop_owners, shop_pets");
        }
    }

    @Test
    void onlyThePrefixChangesItsTablesAtAmazon() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            assertOnlyThePrefixChangesItsTables(amazon.url() + "&consistentReads=true");
        }
    }

    @Test
    void aWideUpdateFitsIntoTheExpressionsOfTheProtocol() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Connection connection = DriverManager.getConnection(amazon.url())) {
            run(connection, "DROP TABLE IF EXISTS t");
            run(connection, "CREATE TABLE wide (id INT PARTITION KEY)");
            run(connection, "INSERT INTO wide (id) VALUES (1)");
            run(
                    connection,
                    IntStream.range(0, 500)
                            .mapToObj(i -> "c" + i + " = " + i)
                            .collect(Collectors.joining(", ", "UPDATE wide SET ", " WHERE id = 1")));
            assertThat(run(connection, "SELECT c0, c499 FROM wide")).containsExactly("0|499");
        }
    }

    @Test
    void anIndexWaitsForTheOneOfAnotherClient() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Connection connection = DriverManager.getConnection(amazon.url())) {
            run(connection, "CREATE TABLE orders (id INT PRIMARY KEY, m INT, n INT)");
            run(connection, "CREATE INDEX by_m ON orders (m)");
            for (String statement :
                    List.of("CREATE INDEX IF NOT EXISTS by_m ON orders (m)", "CREATE INDEX by_n ON orders (n)")) {
                amazon.buildIndexes("orders", 4);
                run(connection, statement);
                assertThat(amazon.isBuilding("orders")).as(statement).isFalse();
            }
        }
    }
}
