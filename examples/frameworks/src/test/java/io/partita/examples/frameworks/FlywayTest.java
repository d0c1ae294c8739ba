package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.internal.database.DatabaseTypeRegister;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The commands of Flyway. The build runs this class with two versions of it. */
class FlywayTest extends SharedDatabase {
    @TempDir
    Path scripts;

    private FluentConfiguration flyway() {
        return Flyway.configure()
                .dataSource(URL, null, null)
                .locations("filesystem:" + scripts)
                .cleanDisabled(false);
    }

    private void script(int version, String text) throws IOException {
        Files.writeString(scripts.resolve("V" + version + "__step.sql"), text);
    }

    @Test
    void theExampleMigratesOnce() {
        assertThat(FlywayMigration.migrate(URL)).isEqualTo(2);
        assertThat(FlywayMigration.migrate(URL)).isZero();
        assertThat(column("SELECT name FROM person ORDER BY id")).containsExactly("Ada", "Grace");
    }

    @Test
    void copyLoadsTheLinesAfterIt() throws IOException {
        script(1, """
                CREATE TABLE notes (id INT PRIMARY KEY, body TEXT);
                -- Data for notes;
                COPY notes (id, body) FROM stdin;
                1\tit's; -- no comment
                2\t$$ /* (
                \\.
                COPY notes FROM stdin;
                \\.
                INSERT INTO notes VALUES (3, 'last');
                """);
        flyway().load().migrate();
        assertThat(column("SELECT body FROM notes ORDER BY id"))
                .containsExactly("it's; -- no comment", "$$ /* (", "last");
        script(2, "COPY notes FROM stdin;\n4\tgood\nfive\tbad\n\\.\n");
        assertThatThrownBy(() -> flyway().load().migrate()).hasMessageContaining("line 2 of the data");
        assertThat(column("SELECT body FROM notes")).hasSize(3);
    }

    @Test
    void aFailedMigrationStaysPendingAndAChangedOneIsRepaired() throws IOException {
        script(1, "CREATE TABLE notes (id SERIAL, body TEXT, tags STRING SET, list LIST);");
        script(2, "INSERT INTO nowhere (id) VALUES (1);");
        assertThatThrownBy(() -> flyway().load().migrate()).hasMessageContaining("nowhere");
        assertThat(flyway().load().info().all())
                .extracting(MigrationInfo::getState)
                .containsExactly(MigrationState.SUCCESS, MigrationState.PENDING);
        script(1, "CREATE TABLE notes (id SERIAL, body TEXT); -- another checksum");
        script(2, "INSERT INTO notes VALUE {'body': 'a;b', 'tags': <<'c'>>, 'list': [1]};\n".repeat(150));
        assertThat(flyway().load().validateWithResult().validationSuccessful).isFalse();
        flyway().load().repair();
        flyway().load().migrate();
        flyway().load().validate();
        assertThat(column("SELECT body FROM notes")).hasSize(150).containsOnly("a;b");
    }

    @Test
    void anExistingDatabaseGetsABaselineAndIsCleaned() throws IOException {
        jdbc.execute("CREATE TABLE notes (id SERIAL)");
        script(1, "CREATE TABLE notes (id SERIAL);");
        script(2, "CREATE VIEW ids AS SELECT id FROM notes; CREATE SEQUENCE tickets;");
        assertThatThrownBy(() -> flyway().load().migrate()).hasMessageContaining("baseline");
        flyway().load().baseline();
        assertThat(flyway().load().migrate().migrationsExecuted).isOne();
        assertThatThrownBy(() -> flyway().schemas("test").load().clean()).hasMessageContaining("no schemas");
        assertThat(tables()).contains("notes");
        flyway().load().clean();
        assertThat(List.of(tables(), column("SHOW VIEWS"), column("SHOW SEQUENCES")))
                .allMatch(List::isEmpty);
    }

    @Test
    void concurrentMigratorsApplyEachScriptOnce() throws Exception {
        script(1, "CREATE TABLE notes (id SERIAL, step INT);");
        for (int version = 2; version <= 20; version++) {
            script(version, "INSERT INTO notes (step) VALUES (" + version + ");");
        }
        CyclicBarrier start = new CyclicBarrier(2);
        Callable<Integer> migrator = () -> {
            Flyway flyway = flyway().load();
            start.await();
            return flyway.migrate().migrationsExecuted;
        };
        FutureTask<Integer> other = new FutureTask<>(migrator);
        new Thread(other).start();
        assertThat(List.of(migrator.call(), other.get())).containsExactlyInAnyOrder(0, 20);
        assertThat(column("SELECT step FROM notes")).hasSize(19).doesNotHaveDuplicates();
        assertThat(column("SELECT name FROM partita_locks")).isEmpty();
    }

    @Test
    void theDialectPostgresqlHasTheSchemaPublic() throws IOException {
        script(1, "CREATE TABLE ${flyway:defaultSchema}.Notes (id SERIAL PRIMARY KEY);");
        Flyway flyway = flyway().dataSource(new DriverManagerDataSource(POSTGRESQL_URL))
                .schemas("public")
                .load();

        assertThat(flyway.migrate().migrationsExecuted).isOne();
        assertThat(flyway.migrate().migrationsExecuted).isZero();
        assertThat(tables()).contains("notes");
        flyway.clean();
        assertThat(tables()).isEmpty();
    }

    @Test
    void secretsOfAUrlAreNotLogged() {
        assertThat(DatabaseTypeRegister.redactJdbcUrl("jdbc:partita:mem:a?password=one&sessionToken=two"))
                .startsWith("jdbc:partita:")
                .doesNotContain("one", "two");
    }

    @Test
    void cleanStaysWithinItsPrefix() {
        jdbc.execute("CREATE TABLE others (id INT PRIMARY KEY)");
        Flyway flyway = Flyway.configure()
                .dataSource(URL + (URL.contains("?") ? "&" : "?") + "tablePrefix=app_", null, null)
                .cleanDisabled(false)
                .load();
        flyway.migrate();
        assertThat(tables()).contains("app_flyway_schema_history");
        flyway.clean();
        assertThat(tables())
                .filteredOn(name -> !name.startsWith("app_partita_"))
                .containsExactly("others");
    }

    @Test
    void takesTheSchemaPublic() throws IOException {
        script(1, "CREATE TABLE ${flyway:defaultSchema}.notes (id SERIAL, body TEXT);");
        flyway().schemas("public").load().migrate();
        assertThat(tables()).contains("notes");
    }
}
