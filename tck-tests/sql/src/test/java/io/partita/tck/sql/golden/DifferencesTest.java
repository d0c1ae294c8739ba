package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** A list of differences hides no new failure. */
class DifferencesTest {
    private Differences.OfFile differences;

    @BeforeEach
    void list(@TempDir Path directory) throws IOException {
        Path list = Files.write(
                directory.resolve("store.txt"), List.of("backups | * | no backups", "backups | named | other words"));
        Files.write(
                Files.createDirectory(directory.resolve("store")).resolve("backups.txt"),
                List.of("statement recorded | 0A000"));
        differences = Differences.in(list).of("backups");
    }

    @Test
    void aRecordedDifferenceIsExcused() throws IOException {
        assertThatThrownBy(() -> fail("recorded", "0A000")).isInstanceOf(TestAbortedException.class);
        differences.finish();
    }

    @Test
    void anotherStatementOfTheFileIsNot() {
        assertThatThrownBy(() -> fail("new", "0A000")).isInstanceOf(SQLException.class);
    }

    @Test
    void anotherOutcomeIsNot() {
        assertThatThrownBy(() -> fail("recorded", "42000")).isInstanceOf(SQLException.class);
    }

    @Test
    void anInternalErrorIsNeverExcused() {
        assertThatThrownBy(() -> fail("named", "XX000")).isInstanceOf(SQLException.class);
    }

    @Test
    void aDifferenceThatHasGoneIsReported() {
        assertThatThrownBy(differences::finish).hasMessageContaining("statement recorded");
    }

    private void fail(String title, String sqlState) throws SQLException {
        differences.judge(Block.parse(List.of("=== statement " + title)).get(0), observer -> {
            throw new SQLException("refused", sqlState);
        });
    }
}
