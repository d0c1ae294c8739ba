package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaStatement;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of each release become ordered, although the first attempt is killed, and then give the answers of their release. */
@Timeout(180)
@Tag("ci")
class KilledConversionTest {
    private static final int KILLED = 9;

    @TempDir
    private Path directory;

    @Test
    void ofTheFirstRelease() throws Exception {
        try (Connection connection = convertedAfterKills("file.tgz", "orders")) {
            ReleasedRows rows = new ReleasedRows(connection);
            rows.check();
            rows.use();
        }
    }

    /** The table pets has a stream, so its indexes are built in place. The other tables are copied. */
    @ParameterizedTest
    @CsvSource({"0.2.0, accounts", "0.3.0, doses pets"})
    @Tag("extended")
    void ofLaterReleases(String release, String tables) throws Exception {
        try (Connection connection = convertedAfterKills(release + "/file.tgz", tables.split(" "))) {
            ReleasedAnswers.checkStored(release + "/answers.txt", connection);
        }
    }

    private Connection convertedAfterKills(String archive, String... killed) throws Exception {
        Released.unpack(archive, directory);
        String url = "jdbc:partita:file:" + directory.resolve("file");
        for (String table : killed) {
            Process converter = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Converter.class.getName(),
                            url,
                            table)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertThat(converter.waitFor()).isEqualTo(KILLED);
        }
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            DatabaseMetaData metaData = connection.getMetaData();
            for (ResultSet tables = metaData.getTables(null, null, "%", new String[] {"TABLE"}); tables.next(); ) {
                String table = tables.getString("TABLE_NAME");
                statement.execute(conversion(table));
                for (ResultSet indexes = metaData.getIndexInfo(null, null, table, true, true); indexes.next(); ) {
                    assertThat(indexes.getShort("TYPE"))
                            .as("%s of %s", indexes.getString("INDEX_NAME"), table)
                            .isEqualTo(DatabaseMetaData.tableIndexOther);
                }
            }
        }
        return DriverManager.getConnection(url);
    }

    private static String conversion(String table) {
        return "ALTER TABLE " + table + " SET (ordered = true)";
    }

    /** Converts a table in a process of its own, which dies without any tidying up at the first report of progress. */
    static final class Converter {
        private Converter() {}

        public static void main(String[] arguments) throws SQLException {
            try (Connection connection = DriverManager.getConnection(arguments[0]);
                    Statement statement = connection.createStatement()) {
                statement
                        .unwrap(PartitaStatement.class)
                        .setProgressListener(
                                (task, rows, total) -> Runtime.getRuntime().halt(KILLED));
                statement.execute(conversion(arguments[1]));
            }
        }
    }
}
