package io.partita.tck.sql.preservation;

import static io.partita.tck.sql.preservation.Installation.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user who may only read the table of an application can check its keys and try a repair. */
@Tag("extended")
@Timeout(300)
class EntityRightsTest {
    @Test
    void onlyTheRepairNeedsThePermissionToWrite(@TempDir Path directory) throws Exception {
        String views = "viewsFile="
                + Files.writeString(
                        directory.resolve("views.sql"),
                        "CREATE VIEW users AS SELECT id, email FROM app WITH RULES (pk = 'U#' || id, ek = 'E#' || email);");
        String reading = statement("Allow", "DescribeTable GetItem BatchGetItem Query Scan", "app*");
        try (Installation server = new Installation("", directory, Map.of("reader", reading))) {
            try (Connection admin = server.connect("admin", "")) {
                Answers.run(
                        admin,
                        "CREATE TABLE app (pk STRING PARTITION KEY, GLOBAL INDEX by_email (ek STRING PARTITION KEY))",
                        "INSERT INTO app VALUE {'pk': 'U#1', 'id': '1', 'email': 'new', 'ek': 'E#old'}");
            }
            try (Connection reader = server.connect("reader", views);
                    Statement statement = reader.createStatement()) {
                assertThat(first(statement, "SHOW ENTITIES FROM app", "notes")).contains("the whole table");
                assertThat(first(statement, "CHECK VIEW users", "rules")).isEqualTo("ek");
                assertThat(first(statement, "REPAIR /*+ DRY_RUN */ VIEW users", "items"))
                        .isEqualTo("1");
                assertThatThrownBy(() -> statement.execute("REPAIR VIEW users"))
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                denial -> assertThat(denial.getSQLState()).isEqualTo("28000"));
                assertThat(first(statement, "SELECT ek FROM app", "ek")).isEqualTo("E#old");
            }
        }
    }

    private static String first(Statement statement, String sql, String column) throws SQLException {
        try (ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(column);
        }
    }
}
