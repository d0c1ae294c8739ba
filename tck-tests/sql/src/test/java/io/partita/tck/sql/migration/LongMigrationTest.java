package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A migration of many tables keeps them all by one heartbeat, and costs other transactions nothing. */
@Tag("ci")
@Timeout(300)
class LongMigrationTest {
    private ItemStore engine;

    @ParameterizedTest
    @CsvSource({"server, 180", "driver, 5"})
    void itOutlastsItsLeasesWithoutAWrite(String execution, int tables) throws SQLException {
        ServerHome home = new ServerHome().through(store -> engine = store);
        String url = home.open() + "?dialect=postgresql&silenceTimeout=60&execution=";
        // Another name of the host gives the rival a catalog of its own, as another process would have.
        try (Client migration = new Client(url + execution);
                Client bystander = new Client(url + "server");
                Client rival =
                        new Client(url.replace("127.0.0.1", "localhost") + "driver&writeLocks=false&lockTimeout=13")) {
            for (int table = 0; table <= tables; table++) {
                migration.run("CREATE TABLE t" + table + " (id INT PRIMARY KEY)");
            }
            bystander.run("INSERT INTO t0 VALUES (1)");
            bystander.run("BEGIN");
            bystander.run("SELECT id FROM t0 WHERE id = 1 FOR UPDATE");
            migration.run("BEGIN");
            for (int table = 1; table <= tables; table++) {
                migration.run("ALTER TABLE t" + table + " ADD n INT");
            }
            long version = engine.catalogWatch().version();

            assertThat(BesideDraftsTest.outcome(rival, "INSERT INTO t1 VALUES (1)"))
                    .isEqualTo("55P03");

            assertThat(engine.catalogWatch().version()).isEqualTo(version);
            migration.run("COMMIT");
            bystander.run("COMMIT");
            rival.run("INSERT INTO t" + tables + " (id, n) VALUES (1, 1)");
        } finally {
            home.close();
        }
    }
}
