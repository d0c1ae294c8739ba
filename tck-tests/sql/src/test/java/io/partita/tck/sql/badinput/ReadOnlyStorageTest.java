package io.partita.tck.sql.badinput;

import static io.partita.tck.sql.badinput.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database in a directory that cannot be written: by its permissions, or for root by a read-only mount. */
class ReadOnlyStorageTest {
    @TempDir
    private Path directory;

    @Test
    void opensOnlyToRead() throws Exception {
        String url = "jdbc:partita:file:" + directory;
        execute(url, "CREATE TABLE items (id NUMBER PARTITION KEY, g NUMBER, GLOBAL INDEX by_g (g PARTITION KEY))");
        execute(url, "INSERT INTO items VALUES (1, 7)");
        // This row is only in the log, and as a rule not yet in the index.
        execute(url, "INSERT INTO items VALUES (2, 7)");
        String path = directory.toString();
        run("chmod", "-R", "a-w", path);
        boolean mounted = Files.isWritable(directory) && run("mount", "-o", "bind,ro", path, path);
        try {
            Prerequisite.require(!Files.isWritable(directory), "a directory that it can make read-only");
            refused(() -> execute(url, "SELECT 1"), "08001", "readOnly=true");
            try (Connection connection = DriverManager.getConnection(url + "?readOnly=true");
                    Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT SUM(id) FROM items.by_g WHERE g = 7")) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getInt(1)).isEqualTo(3);
                connection.setReadOnly(false);
                refused(() -> statement.execute("DELETE FROM items WHERE id = 1"), "25006", path);
            }
        } finally {
            if (mounted) {
                run("umount", path);
            }
            run("chmod", "-R", "u+w", path);
        }
    }

    private static void execute(String url, String text) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    private static boolean run(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
