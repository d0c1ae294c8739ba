package io.partita.tck.sql.pgclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real clients take the same steps on Partita and on PostgreSQL, and must print the same. */
@Tag("postgresql")
class PostgresqlClientsTest {
    private static final Path SCRIPTS = Path.of("src/test/resources/pgclients");

    @TempDir
    private static Path directory;

    private static PostgreSqlServer postgresql;
    private static ServingProcess partita;
    private static Map<String, String> ofPostgresql;
    private static Map<String, String> ofPartita;

    @BeforeAll
    static void start() throws Exception {
        int port = FreePorts.one();
        partita = new ServingProcess(
                        FreePorts.one(),
                        directory.resolve("server.log"),
                        List.of("server", "--memory", "--no-auth", "--pg-port=" + port))
                .start("-XX:TieredStopAtLevel=1");
        postgresql = PostgreSqlServer.start();
        try (Connection connection = postgresql.connect("");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE partita");
        }
        ofPostgresql = new HashMap<>(postgresql.environment());
        ofPostgresql.putAll(Map.of("PGDATABASE", "partita", "PGTZ", "UTC", "LC_ALL", "C.UTF-8"));
        ofPartita = new HashMap<>(ofPostgresql);
        ofPartita.put("PGPORT", String.valueOf(port));
        partita.awaitReady();
        compare(psql("schema.sql"));
    }

    @AfterAll
    static void stop() throws IOException {
        partita.close();
        postgresql.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "describe.psql",
                "metabase.sql",
                "grafana.sql",
                "npgsql.sql",
                "catalog.sql",
                "forms.sql",
                "defaults.sql",
                "blocks.sql",
                "rails.sql"
            })
    void psqlPrintsTheSame(String script) throws Exception {
        compare(psql(script));
    }

    @Tag("clients")
    @ParameterizedTest
    @ValueSource(strings = {"with_psycopg2.py", "with_psycopg3.py", "with_sqlalchemy.py", "with_odbc.py"})
    void pythonPrintsTheSame(String script) throws Exception {
        compare(List.of("/usr/bin/python3", script));
    }

    @Tag("clients")
    @Test
    void activeRecordPrintsTheSame() throws Exception {
        compare(List.of("/usr/bin/ruby", "with_activerecord.rb"));
    }

    @Test
    void pgjdbcListsTheSame() throws SQLException {
        assertThat(listings(ofPartita)).containsExactlyElementsOf(listings(ofPostgresql));
    }

    private static List<String> listings(Map<String, String> server) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + server.get("PGPORT") + "/partita",
                server.get("PGUSER"),
                server.get("PGPASSWORD"))) {
            return PgjdbcListings.of(connection.getMetaData());
        }
    }

    private static List<String> psql(String script) {
        return List.of("psql", "--no-psqlrc", "--no-align", "--set=ON_ERROR_STOP=1", "--file=" + script);
    }

    private static void compare(List<String> command) throws Exception {
        assertThat(run(command, ofPartita)).isNotEmpty().containsExactlyElementsOf(run(command, ofPostgresql));
    }

    private static List<String> run(List<String> command, Map<String, String> server) throws Exception {
        Path output = Files.createTempFile(directory, "client", ".out");
        Path errors = Files.createTempFile(directory, "client", ".err");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(SCRIPTS.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().putAll(server);
        Process client = builder.start();
        try {
            assertThat(client.waitFor(10, TimeUnit.MINUTES))
                    .as("%s ends", command)
                    .isTrue();
            assertThat(client.exitValue())
                    .as("%s: %s", command, Files.readString(errors))
                    .isZero();
            return Files.readAllLines(output);
        } finally {
            client.destroyForcibly();
        }
    }
}
