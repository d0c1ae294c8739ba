package io.partita.tck.sql.badinput;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatObject;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Prerequisite;
import io.partita.tck.sql.estimates.Client;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A device without room, which only root can make; skipped for everybody else. */
@Tag("ci")
class FullDiskTest {
    private static final String INSERT = "INSERT INTO items (id, text) VALUES (?, ?)";
    private static final int MOST_ROWS = 100_000;

    @TempDir
    private Path directory;

    private Path device;

    @BeforeEach
    void mount() throws Exception {
        device = Files.createDirectory(directory.resolve("device"));
        Prerequisite.require(
                run("mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", device.toString()),
                "root on Linux, to mount a small file system");
    }

    @AfterEach
    void unmount() throws Exception {
        if (device != null) {
            run("umount", device.toString());
        }
    }

    @Test
    void writesAreRefusedAndReadsGoOnAndNothingAcknowledgedIsLost() throws Exception {
        String url = "jdbc:partita:file:" + device.resolve("store");
        int acknowledged = 0;
        try (Connection connection = DriverManager.getConnection(url)) {
            try (var statement = connection.createStatement()) {
                statement.execute("CREATE TABLE items (id NUMBER PARTITION KEY, text STRING)");
            }
            SQLException full = null;
            try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
                while (full == null && acknowledged < MOST_ROWS) {
                    try {
                        insert(insert, acknowledged);
                        acknowledged++;
                    } catch (SQLException e) {
                        full = e;
                    }
                }
            }
            assertThatObject(full).as("the device was full").isNotNull();
            assertThat(full.getSQLState()).as(full.getMessage()).isEqualTo("53100");
            assertThat(count(connection)).isEqualTo(acknowledged);
        }
        assertThat(run("mount", "-o", "remount,size=128m", device.toString())).isTrue();
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            assertThat(count(connection)).isEqualTo(acknowledged);
            insert(insert, acknowledged);
            assertThat(count(connection)).isEqualTo(acknowledged + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMigrationIsWholeOrAbsent(boolean isDecided) throws Exception {
        String url = "jdbc:partita:file:" + device.resolve("store") + "?scanPolicy=allow";
        try (Client client = new Client(url).script("""
        CREATE TABLE items (id INT PRIMARY KEY)
        INSERT INTO items SELECT n FROM generate_series(1, 3000) g (n)
        BEGIN
        ALTER TABLE items ADD COLUMN text TEXT
        UPDATE items SET text = REPEAT('x', 1500)""")) {
            client.statement().unwrap(PartitaStatement.class).setProgressListener((stage, done, total) -> {
                if (stage.equals(isDecided ? "committing" : "preparing the commit")) {
                    assertThatIOException()
                            .isThrownBy(() -> Files.write(device.resolve("ballast"), new byte[24 << 20]));
                }
            });
            if (isDecided) {
                assertThat(client.script("COMMIT").statement().getWarnings().getMessage())
                        .contains("is committed");
            } else {
                assertThatThrownBy(() -> client.run("COMMIT")).hasFieldOrPropertyWithValue("SQLState", "53100");
            }
        }
        assertThat(run("mount", "-o", "remount,size=128m", device.toString())).isTrue();
        try (Client client = new Client(url)
                .script("DELETE FROM items WHERE id = 1\nALTER TABLE items ADD COLUMN IF NOT EXISTS text TEXT")) {
            assertThat(client.run("SELECT COUNT(text) FROM items")).containsExactly(isDecided ? "2999" : "0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP TABLE items", "TRUNCATE items"})
    void theReserveLetsATableGoAndItsSpaceReturns(String removal) throws Exception {
        assertThat(run("mount", "-o", "remount,size=200m", device.toString())).isTrue();
        String url = "jdbc:partita:file:" + device.resolve("store");
        try (Client client = new Client(url)
                        .script(
                                "CREATE TABLE items (id SERIAL PRIMARY KEY, text TEXT)\nCREATE TABLE notes (id INT PRIMARY KEY)");
                PreparedStatement insert = client.statement().getConnection().prepareStatement(INSERT)) {
            for (int id = 0; id < 1_000; id++) {
                insert(insert, id);
            }
            assertThatIOException().isThrownBy(() -> {
                while (true) {
                    Files.write(
                            device.resolve("ballast"),
                            new byte[1 << 20],
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                }
            });
            assertThatThrownBy(() -> {
                        for (int id = 1_000; id < MOST_ROWS; id++) {
                            insert(insert, id);
                        }
                    })
                    .hasFieldOrPropertyWithValue("SQLState", "53100");
        }
        try (Client client = new Client(url).script(removal)) {
            Eventually.holds(() -> assertThat(device.toFile().getUsableSpace()).isGreaterThan(70 << 20));
            Eventually.holds(() -> assertThatCode(() -> client.run("INSERT INTO notes VALUES (1)"))
                    .doesNotThrowAnyException());
        }
    }

    @Test
    void aSortWithoutRoomForItsFilesSaysWhereTheyAreAndLeavesNone() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + device,
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeSort.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("53100", "a temporary file in " + device, "java.io.tmpdir", "a smaller sort works");
        assertThat(process.waitFor()).isZero();
        assertThat(device).isEmptyDirectory();
    }

    /** The directory of temporary files is that of a whole process. */
    static final class LargeSort {
        private static final String SORT =
                "SELECT g, REPEAT('x', 1000) || g AS s FROM GENERATE_SERIES(1, %d) g ORDER BY s";

        private LargeSort() {}

        public static void main(String[] arguments) throws SQLException {
            try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?maxIntermediateBytes=1000000");
                    var statement = connection.createStatement()) {
                try {
                    statement.executeQuery(SORT.formatted(100_000)).next();
                } catch (SQLException full) {
                    System.out.println(full.getSQLState() + " " + full.getMessage());
                }
                if (statement.executeQuery(SORT.formatted(5_000)).next()) {
                    System.out.println("a smaller sort works");
                }
            }
        }
    }

    private static void insert(PreparedStatement insert, int id) throws SQLException {
        insert.setInt(1, id);
        insert.setString(2, text(id));
        insert.executeUpdate();
    }

    /** Long, and different for each row, so that compression does not make room. */
    private static String text(int id) {
        StringBuilder text = new StringBuilder();
        long state = id * 0x9E3779B97F4A7C15L + 1;
        while (text.length() < 20_000) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
            text.append(Long.toString(state, 36));
        }
        return text.toString();
    }

    private static int count(Connection connection) throws SQLException {
        int count = 0;
        try (var statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT /*+ SCAN(allow) */ id, text FROM items")) {
            while (rows.next()) {
                assertThat(rows.getString(2)).isEqualTo(text(rows.getInt(1)));
                count++;
            }
        }
        return count;
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
        } catch (IOException noSuchCommand) {
            return false;
        }
    }
}
