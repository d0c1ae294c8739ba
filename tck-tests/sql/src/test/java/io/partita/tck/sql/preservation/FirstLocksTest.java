package io.partita.tck.sql.preservation;

import static io.partita.tck.sql.preservation.Answers.attempt;
import static io.partita.tck.sql.preservation.Answers.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Advisory locks on a server with users, before the table of locks exists. */
@Tag("ci")
@Timeout(300)
class FirstLocksTest {
    private static Installation server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = new Installation(
                "",
                directory,
                Map.of(
                        "locker",
                        Installation.statement("Allow", "GetItem PutItem UpdateItem DeleteItem", "*partita_row_locks")
                                + "," + Installation.statement("Allow", "DescribeTable", "partita_db.*"),
                        "reader",
                        Installation.statement("Allow", "Describe* List* GetItem", "*")));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"admin, server", "admin, driver", "locker, server", "locker, driver"})
    void theFirstLockOfAPrefixOrDatabaseHolds(String user, String execution) throws Exception {
        for (String function : List.of(
                "pg_advisory_xact_lock",
                "pg_try_advisory_xact_lock",
                "pg_advisory_xact_lock_shared",
                "pg_advisory_lock")) {
            String name = user + execution + function;
            try (Connection admin = server.connect("admin", "")) {
                run(admin, "CREATE DATABASE " + name);
            }
            for (String place : List.of("tablePrefix=", "database=")) {
                String properties = place + name + "&execution=" + execution;
                try (Connection holder = server.connect(user, properties);
                        Connection rival = server.connect(user, properties)) {
                    checkExclusion(holder, rival, function);
                }
            }
        }
    }

    @Test
    void theFirstLockThroughThePortHolds() throws Exception {
        try (Connection holder = server.connectToPort("locker", 0, "");
                Connection rival = server.connectToPort("admin", 0, "")) {
            checkExclusion(holder, rival, "pg_try_advisory_xact_lock");
        }
    }

    @Test
    void aReaderIsRefusedAndCreatesNothing() throws Exception {
        try (Connection reader = server.connect("reader", "tablePrefix=unused_")) {
            assertThat(attempt(reader, "SELECT pg_advisory_xact_lock(1)")).startsWith("!28000");
        }
        assertThat(server.sdk().listTables().tableNames()).noneMatch(table -> table.startsWith("unused_"));
    }

    private static void checkExclusion(Connection holder, Connection rival, String function) throws SQLException {
        run(holder, "BEGIN", "SELECT " + function + "(1)");
        assertThat(run(rival, "SELECT pg_try_advisory_xact_lock(1)")).startsWith("f");
        run(holder, "COMMIT", "SELECT pg_advisory_unlock_all()");
        assertThat(run(rival, "SELECT pg_try_advisory_xact_lock(1)")).startsWith("t");
    }
}
