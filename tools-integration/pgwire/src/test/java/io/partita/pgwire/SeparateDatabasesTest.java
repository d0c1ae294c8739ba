package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.rows;
import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableSettings;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No connection reaches another database than its own, or outlives it unnoticed. */
@Timeout(300)
class SeparateDatabasesTest {
    private final ServedPorts ports = new ServedPorts();
    private Connection main;
    private Connection shop;

    @BeforeEach
    void start() throws SQLException {
        main = connect("dialect=postgresql");
        assertThat(run(main, "CREATE DATABASE shop", "CREATE TABLE own (id INT PRIMARY KEY)"))
                .isEqualTo("#0 #0");
        shop = connect("dialect=postgresql&execution=driver&database=shop");
        assertThat(run(shop, "CREATE TABLE items (id INT PRIMARY KEY)", "INSERT INTO items VALUES (1)"))
                .isEqualTo("#0 #1");
    }

    @AfterEach
    void stop() throws IOException, SQLException {
        shop.close();
        main.close();
        ports.close();
    }

    private Connection connect(String properties) throws SQLException {
        return DriverManager.getConnection(ports.url() + "&" + properties);
    }

    private static Connection connect(PostgresqlListener listener, String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + listener.address().getPort() + "/" + database
                        + "?user=anna&connectTimeout=120&sslResponseTimeout=120000");
    }

    private static void assertFails(ThrowingCallable call, String state) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        SQLException.class,
                        failure -> assertThat(failure.getSQLState()).isEqualTo(state));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dialect=sql", "dialect=postgresql", "execution=driver"})
    void aStoredNameReachesNoOtherDatabase(String properties) throws SQLException {
        List<String> before = ports.store().listTables();
        try (Connection other = connect(properties)) {
            assertThat(List.of(
                            "SELECT * FROM @",
                            "DELETE FROM @ WHERE id = 1",
                            "INSERT INTO @ VALUE {'id': 2}",
                            "DROP TABLE @",
                            "DROP TABLE IF EXISTS @",
                            "TRUNCATE TABLE @",
                            "ALTER TABLE @ RENAME TO taken",
                            "SHOW CREATE TABLE @",
                            "CREATE VIEW spy AS SELECT * FROM @",
                            "CREATE TABLE child (id INT PRIMARY KEY REFERENCES @)",
                            "BACKUP TABLE @",
                            "CHECK TABLE @",
                            "RESTORE TABLE @ AS taken",
                            "CREATE TABLE \"partita_db.later.items\" (id INT PRIMARY KEY)",
                            "ALTER TABLE own RENAME TO \"partita_db.shop.own\"",
                            "DROP TABLE \"partita_db.shop.partita_database\""))
                    .allSatisfy(text -> assertThat(run(other, text.replace("@", "\"partita_db.shop.items\"")))
                            .isEqualTo("!42P01"));
            assertThat(rows(other.getMetaData().getColumns(null, null, "partita_db.shop.items", null)))
                    .isEmpty();
            assertThat(rows(other.getMetaData().getPrimaryKeys(null, null, "partita_db.shop.items")))
                    .isEmpty();
        }
        assertThat(run(shop, "DROP TABLE partita_database", "SELECT * FROM items"))
                .isEqualTo("!42P01 1");
        assertThat(ports.store().listTables()).isEqualTo(before);
    }

    @Test
    void partiqlReachesNoOtherDatabaseEither() throws SQLException {
        try (Connection other = connect("dialect=partiql")) {
            assertThat(run(
                            other,
                            "SELECT * FROM \"partita_db.shop.items\"",
                            "DELETE FROM \"partita_db.shop.items\" WHERE id = 1"))
                    .isEqualTo("!42P01 !42P01");
        }
    }

    @Test
    void aPortServesOneDatabase() throws IOException, SQLException {
        PostgresqlListener ofShop = ports.listen(ports.own(Map.of("database", "shop")));
        try (Connection client = connect(ofShop, "shop")) {
            assertThat(run(client, "SELECT current_database(), id FROM items")).isEqualTo("shop,1");
        }
        assertFails(() -> connect(ofShop, "partita"), "3D000");
        assertFails(() -> connect(ports.listen(ports.own(Map.of("database", "partita"))), "shop"), "3D000");
        PostgresqlListener early = ports.listen(ports.own(Map.of("database", "later")));
        assertFails(() -> connect(early, "later"), "3D000");
        run(main, "CREATE DATABASE later");
        connect(early, "later").close();
    }

    @Test
    void setCatalogRefusesOnlyAnotherDatabase() throws SQLException {
        for (String own : new String[] {null, "", "partita", "postgres"}) {
            main.setCatalog(own);
        }
        shop.setCatalog(shop.getCatalog());
        assertThat((Throwable) main.getWarnings()).isNull();
        main.setCatalog("of a pool");
        assertThat((Throwable) main.getWarnings()).hasMessageContaining("stays in partita");
        assertFails(() -> main.setCatalog("shop"), "HYC00");
        assertFails(() -> shop.setCatalog("partita"), "HYC00");
        try (Connection plain = connect("dialect=sql")) {
            assertFails(() -> plain.setCatalog("shop"), "HYC00");
        }
        assertThat(rows(main.getMetaData().getCatalogs())).isEqualTo("partita/shop");
    }

    @Test
    void aProtectedTableKeepsItsWholeDatabase() throws SQLException {
        run(shop, "CREATE TABLE kept (id INT PRIMARY KEY)");
        protect(true);
        try (Connection session = connect("database=shop")) {
            assertThat(run(session, "SELECT id FROM items")).isEqualTo("1");
            assertThat(run(main, "DROP DATABASE shop WITH (FORCE)")).isEqualTo("!42000");
            assertThat(run(session, "SELECT id FROM items")).isEqualTo("1");
        }
        protect(false);
        assertThat(run(main, "DROP DATABASE shop WITH (FORCE)")).isEqualTo("#0");
    }

    private void protect(boolean isOn) {
        ports.store()
                .updateTable(new TableUpdate.Configure(
                        "partita_db.shop.kept", TableSettings.DEFAULT.withDeletionProtected(isOn)));
    }

    @Test
    void aDroppedDatabaseGetsNoNewObjects() {
        assertThat(run(shop, "BEGIN", "CREATE TABLE early (id INT PRIMARY KEY)"))
                .isEqualTo("#0 #0");
        assertThat(run(main, "DROP DATABASE shop")).isEqualTo("#0");
        assertThat(List.of(
                        "COMMIT",
                        "CREATE TABLE late (id SERIAL PRIMARY KEY)",
                        "CREATE TABLE late AS SELECT 1 AS id",
                        "CREATE TEMP TABLE late (id INT)",
                        "CREATE VIEW late AS SELECT 1 AS id",
                        "CREATE SEQUENCE late",
                        "CREATE TYPE late AS ENUM ('a')"))
                .allSatisfy(text -> assertThat(run(shop, text)).isEqualTo("!3D000"));
        assertThat(ports.store().listTables()).containsExactly("own");
    }
}
