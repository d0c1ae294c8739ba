package io.partita.tools.flyway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts that end between BEGIN and COMMIT, where Flyway runs with auto-commit because no rollback undoes a definition. */
class OpenTransactionsTest {
    private final String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?limits=amazon";

    @TempDir
    Path scripts;

    private Flyway endingWith(String end) throws IOException {
        Files.writeString(
                scripts.resolve("V1__step.sql"),
                "CREATE TABLE IF NOT EXISTS notes (id SERIAL PRIMARY KEY, n INT);\nBEGIN;\nINSERT INTO notes (n) VALUES (1);\n"
                        + end);
        return Flyway.configure()
                .dataSource(url, null, null)
                .locations("filesystem:" + scripts)
                .load();
    }

    private int notes() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet count = connection.createStatement().executeQuery("SELECT COUNT(*) FROM notes")) {
            count.next();
            return count.getInt(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"DELETE FROM nowhere; COMMIT;, nowhere", "'', COMMIT"})
    void areRolledBackAndRecordedAsFailed(String end, String message) throws Exception {
        Flyway broken = endingWith(end);
        assertThatThrownBy(broken::migrate).hasMessageContaining(message);
        assertThat(broken.info().all()).extracting(MigrationInfo::getState).containsExactly(MigrationState.FAILED);
        assertThat(notes()).isZero();

        Flyway corrected = endingWith("COMMIT;");
        corrected.repair();
        corrected.migrate();
        assertThat(corrected.info().all()).extracting(MigrationInfo::getState).containsExactly(MigrationState.SUCCESS);
        assertThat(notes()).isOne();
    }
}
