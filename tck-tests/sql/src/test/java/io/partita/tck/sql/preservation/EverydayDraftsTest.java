package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The drafts of applications, at a server with users and a small heap. */
@Tag("extended")
@Timeout(600)
class EverydayDraftsTest {
    @Test
    void aTemporaryTableNeedsNoFurtherRight(@TempDir Path directory) throws Exception {
        String policy = Installation.statement("Allow", "*", "pg_temp_*") + ","
                + Installation.statement("Allow", "*Item Query Scan DescribeTable ListTagsOfResource", "stock");
        try (Installation server = new Installation("", directory, Map.of("clerk", policy));
                Connection admin = server.connect("admin", "")) {
            Answers.run(admin, "CREATE TABLE stock (id INT PRIMARY KEY, n INT)", "INSERT INTO stock VALUES (1, 0)");
            String write = "UPDATE stock SET n = n + 1 WHERE id = 1";
            for (String way : List.of("port", "server", "driver")) {
                try (Connection clerk = way.equals("port")
                        ? server.connectToPort("clerk", 0, "")
                        : server.connect("clerk", "execution=" + way)) {
                    Answers.run(
                            clerk,
                            "BEGIN",
                            write,
                            "CREATE TEMP TABLE w (x INT UNIQUE) ON COMMIT DROP",
                            "INSERT INTO w VALUES (1)",
                            "COMMIT");
                    Answers.run(
                            clerk,
                            "BEGIN",
                            "CREATE TEMP TABLE w (id SERIAL, x INT) ON COMMIT DROP",
                            "INSERT INTO w (x) VALUES (1)",
                            write,
                            "COMMIT");
                    Answers.run(
                            clerk,
                            "CREATE TEMP TABLE w (id SERIAL PRIMARY KEY, x INT)",
                            "INSERT INTO w (x) VALUES (1)");
                    Answers.run(
                            clerk,
                            "BEGIN",
                            "TRUNCATE w RESTART IDENTITY",
                            "CREATE INDEX ON w (x)",
                            write,
                            "COMMIT",
                            "DROP TABLE w");
                    assertThatThrownBy(() -> Answers.run(clerk, "CREATE SEQUENCE lasting"))
                            .hasMessageContaining("not authorized");
                }
            }
            assertThat(Answers.run(admin, "SELECT n FROM stock WHERE id = 1")).contains("9");
        }
    }

    /** The server ends at its first OutOfMemoryError. */
    @Test
    void manyOpenDraftsStayWithinTheHeap(@TempDir Path directory) throws Exception {
        List<Connection> clients = new ArrayList<>();
        try (Installation server = new Installation("", directory, Map.of(), "--data=" + directory.resolve("data"))) {
            for (int number = 0; number < 125; number++) {
                Connection client = server.connectToPort("admin", number, "");
                clients.add(client);
                String rows = "SELECT i, REPEAT('x', 9000) pad FROM generate_series(1, 400) g (i)";
                try {
                    Answers.run(client, "BEGIN");
                    if (number % 2 == 0) {
                        Answers.run(client, "CREATE TABLE t" + number + " AS " + rows);
                    } else {
                        Answers.run(
                                client, "CREATE TEMP TABLE w (i INT PRIMARY KEY, pad TEXT)", "INSERT INTO w " + rows);
                    }
                } catch (SQLException refusal) {
                    assertThat(refusal.getSQLState()).as("%s", refusal).isEqualTo("54P03");
                }
            }
            assertThat(Answers.run(clients.get(0), "COMMIT", "SELECT COUNT(*) FROM t0"))
                    .contains("400");
        } finally {
            for (Connection client : clients) {
                client.close();
            }
        }
    }
}
