package io.partita.shell;

import static io.partita.shell.Clients.FILL;
import static io.partita.shell.Clients.UNDONE;
import static io.partita.shell.Clients.answer;
import static io.partita.shell.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.PartitaDataSource;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements have one meaning with no setting. Edition 3 may still be named, and the settings for other meanings are refused. */
class RemovedSettingsTest {
    private static final String[] UPGRADE_STEP = {"is gone", "remove the setting", "SET edition = 3", "CHANGELOG.md"};

    private final String url = "jdbc:partita:mem:" + UUID.randomUUID();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BEGIN; DROP TABLE m; ROLLBACK       | ''
        DELETE FROM m WHERE zip <> 4711     | 42804
        DELETE /* DRY_RUN */ FROM m         | 42000
        UPDATE m SET actve = 0              | 42703
        DELETE FROM m WHERE active <> TRUE  | ''
        """)
    void aUrlWithoutPropertiesIsSafe(String script, String state) throws SQLException {
        run(url, "CREATE TABLE m (id INT PRIMARY KEY, zip TEXT, active INT); INSERT INTO m VALUES (1, '4711', 1)");
        assertThat(answer(url, script).split(" ", -1)[0]).isEqualTo(state);
        assertThat(answer(url, "SELECT active FROM m")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "postgresql"})
    void edition3MayStillBeNamed(String dialect) throws SQLException {
        String named = url + "?edition=3&dialect=" + dialect;
        run(named, "SET edition = 3; SET partita.edition TO '3'; RESET edition; " + FILL);
        run(named, "ALTER DATABASE partita SET edition = 3; ALTER DATABASE partita RESET edition");
        assertThat(answer(url, "SHOW edition; SHOW dialect; " + UNDONE)).isEqualTo("3 " + dialect + " 2");
        PartitaDataSource source = new PartitaDataSource();
        source.setUrl(url);
        source.setEdition("3");
        try (Connection connection = source.getConnection()) {
            PartitaConnection own = connection.unwrap(PartitaConnection.class);
            own.setProperty(ConnectionProperty.EDITION, "3");
            assertThat(own.getProperty(ConnectionProperty.EDITION)).isEqualTo("3");
            assertThat((Object) connection.getWarnings()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void theDriverRefusesAnOlderEdition(String edition) throws SQLException {
        assertRefused(() -> DriverManager.getConnection(url + "?edition=" + edition), UPGRADE_STEP);
        assertRefused(() -> DriverManager.getConnection(url, properties("edition", edition)), UPGRADE_STEP);
        PartitaDataSource source = new PartitaDataSource();
        source.setUrl(url);
        source.setEdition(edition);
        assertRefused(source::getConnection, UPGRADE_STEP);
        try (Connection connection = DriverManager.getConnection(url)) {
            PartitaConnection own = connection.unwrap(PartitaConnection.class);
            assertRefused(() -> own.setProperty(ConnectionProperty.EDITION, edition), UPGRADE_STEP);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET edition = 1",
                "SET partita.edition TO '2'",
                "BEGIN; SET LOCAL edition = 2",
                "SELECT SET_CONFIG('partita.edition', '1', FALSE)",
                "ALTER DATABASE partita SET edition = 2",
                "ALTER DATABASE IF EMPTY SET partita.edition = 1"
            })
    void aStatementCannotAskForAnOlderEdition(String script) throws SQLException {
        assertThat(answer(url, script))
                .startsWith("22023")
                .contains(UPGRADE_STEP)
                .contains("partita sql -f");
    }

    @ParameterizedTest
    @ValueSource(strings = {"server --memory", "node", "cluster demo", "gateway mem:"})
    void aCommandRefusesAnOlderEdition(String command) {
        CommandRun run = CommandRun.of((Object[]) (command + " --edition 2").split(" ", -1));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.errors()).contains(UPGRADE_STEP);
    }

    @Test
    void thereIsNoLaterEdition() throws SQLException {
        assertRefused(() -> DriverManager.getConnection(url + "?edition=4"), "no edition '4'");
        assertThat(answer(url, "SET edition = 4")).startsWith("22023");
        assertThat(answer(url, "ALTER DATABASE partita SET edition = 4")).startsWith("22023");
    }

    @Test
    void mannerIsRefusedByNamingTheDialect() throws SQLException {
        assertRefused(() -> DriverManager.getConnection(url + "?manner=partiql"), "is gone", "dialect");
        assertRefused(() -> DriverManager.getConnection(url, properties("manner", "partiql")), "is gone", "dialect");
        assertRefused(() -> DriverManager.getConnection(url, properties("Manner", "partiql")), "is gone", "dialect");
        assertThat(answer(url, "SET partita.manner = partiql"))
                .startsWith("22023")
                .contains("dialect");
        assertThat(answer(url, "ALTER DATABASE partita SET manner = partiql"))
                .startsWith("22023")
                .contains("dialect");
    }

    private static Properties properties(String name, String value) {
        Properties properties = new Properties();
        properties.setProperty(name, value);
        return properties;
    }

    private static void assertRefused(ThrowingCallable call, String... words) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        SQLException.class,
                        refusal -> assertThat(refusal.getSQLState()).isEqualTo("22023"))
                .hasMessageContainingAll(words);
    }
}
