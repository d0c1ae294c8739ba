package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.TableRules;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Drafts beside an SDK, a reader and a user with narrow rights. */
@Tag("extended")
@Timeout(300)
class DraftsAtServerTest {
    @Test
    void noWriteIsLostAndNoQuerySeesAPart(@TempDir Path directory) throws Exception {
        Map<String, String> policies = Map.of(
                "narrow",
                Installation.statement("Allow", "*", "*") + ","
                        + Installation.statement("Deny", "DeleteTable", "counts"));
        try (Installation server = new Installation("", directory, policies);
                Connection admin = server.connectToPort("admin", 0, "");
                Connection reader = server.connectToPort("admin", 0, "");
                Connection narrow = server.connectToPort("narrow", 0, "");
                Statement statement = admin.createStatement()) {
            statement.execute("CREATE TABLE counts (id NUMBER PARTITION KEY, hits INT, round INT)");
            statement.execute("CREATE TABLE rounds (id INT PRIMARY KEY, round INT)");
            statement.execute(
                    "INSERT INTO counts VALUES (1, 0, 0); INSERT INTO rounds SELECT n, 0 FROM generate_series(1, 600) g (n)");
            AtomicBoolean isOver = new AtomicBoolean();
            FutureTask<Long> hits = repeat(
                    isOver,
                    () -> server.sdk()
                            .updateItem(update -> update.tableName("counts")
                                    .key(Map.of("id", AttributeValue.fromN("1")))
                                    .updateExpression("ADD hits :one")
                                    .expressionAttributeValues(Map.of(":one", AttributeValue.fromN("1")))));
            FutureTask<Long> looks = repeat(
                    isOver,
                    () -> assertThat(number(
                                    reader,
                                    "SELECT COUNT(*) FROM rounds r JOIN counts c ON c.id = 1 AND r.round = c.round"))
                            .isEqualTo(600));
            try {
                for (int round = 1; round <= 8; round++) {
                    statement.execute(
                            "BEGIN; COMMENT ON TABLE rounds IS '" + round
                                    + "'; UPDATE counts SET round = round + 1 WHERE id = 1; UPDATE rounds SET round = round + 1; COMMIT");
                }
            } finally {
                isOver.set(true);
            }
            assertThat(looks.get()).isPositive();
            assertThat(hits.get()).isPositive().isEqualTo(number(admin, "SELECT hits FROM counts WHERE id = 1"));
            try (Statement denied = narrow.createStatement()) {
                assertThatThrownBy(() -> denied.execute("BEGIN; DELETE FROM rounds; DROP TABLE counts; COMMIT"))
                        .hasMessageContaining("needs the permissions");
            }
            assertThat(number(admin, "SELECT SUM(round) FROM rounds")).isEqualTo(4_800);
        }
    }

    /** The server carries out a journal with all rights. */
    @Test
    void noClientTiesATableToAJournal(@TempDir Path directory) throws Exception {
        try (Installation server = new Installation(
                        "",
                        directory,
                        Map.of("tagger", Installation.statement("Allow", "Describe* List* TagResource", "*")));
                Connection admin = server.connect("admin", "");
                StoreLease tagger = SharedStores.OF_THIS_JVM.lease(
                        ConnectionUrl.parse(server.url("tagger", "execution=driver"), new Properties())
                                .target())) {
            Answers.run(admin, "CREATE TABLE wages (id INT PRIMARY KEY)");
            TableDescription wages = tagger.items().describeTable("wages");
            TableSchema schema = wages.definition().schema();
            TableSchema marked = TableRules.of(schema)
                    .withChange(new PendingChange(
                            "tagger",
                            PendingChange.RELEASED,
                            PendingChange.Steps.truncating(schema),
                            null,
                            new PendingChange.DraftMark("partita_journal_0123abcd", 0, false)))
                    .in(schema);
            assertThatThrownBy(() -> tagger.items()
                            .updateTable(new TableUpdate.Alter(
                                    "wages",
                                    "wages",
                                    marked,
                                    null,
                                    wages.schemaStatus().version())))
                    .hasMessageContaining("upgrade the driver to 0.6.0");
        }
    }

    private static FutureTask<Long> repeat(AtomicBoolean isOver, Callable<?> action) {
        FutureTask<Long> task = new FutureTask<>(() -> {
            long times = 0;
            for (; !isOver.get(); times++) {
                action.call();
            }
            return times;
        });
        new Thread(task).start();
        return task;
    }

    private static long number(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }
}
