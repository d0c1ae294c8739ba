package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rights on a materialized view are those on its table. They show nothing of the tables that it reads. */
@Tag("ci")
final class MaterializedRightsTest {
    @Test
    void aUserOfTheViewAloneReadsAndDropsIt(@TempDir Path directory) throws Exception {
        String policy = String.join(
                ",",
                Installation.statement("Allow", "*", "*sums *partita_draft*"),
                Installation.statement("Allow", "ListTables", "*"));
        try (Installation server = new Installation("", directory, Map.of("ann", policy));
                Connection admin = server.connect("admin", "");
                Connection ann = server.connect("ann", "")) {
            Answers.run(
                    admin,
                    "CREATE TABLE wages (id INT PRIMARY KEY, amount INT)",
                    "INSERT INTO wages VALUES (1, 3), (2, 4)",
                    "CREATE MATERIALIZED VIEW sums AS SELECT SUM(amount) AS total FROM wages");
            assertThat(Answers.attempt(ann, "SELECT total FROM sums")).isEqualTo("7");
            assertThat(Answers.attempt(ann, "SELECT COUNT(definition) FROM pg_matviews"))
                    .isEqualTo("0");
            assertThat(Answers.attempt(ann, "REFRESH MATERIALIZED VIEW sums")).startsWith("!28000");
            assertThat(Answers.attempt(ann, "CREATE MATERIALIZED VIEW own_sums AS SELECT amount FROM wages"))
                    .startsWith("!28000");
            Answers.run(ann, "DROP MATERIALIZED VIEW sums");
            Answers.run(admin, "CREATE MATERIALIZED VIEW sums AS SELECT 1 AS one", "DROP TABLE wages");
        }
    }
}
