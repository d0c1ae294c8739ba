package io.partita.tck.sql.badinput;

import static io.partita.tck.sql.badinput.ExtremeStatements.commonTables;
import static io.partita.tck.sql.badinput.ExtremeStatements.list;
import static io.partita.tck.sql.badinput.ExtremeStatements.nested;
import static io.partita.tck.sql.badinput.ExtremeStatements.views;
import static io.partita.tck.sql.badinput.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Statements that need more than the heap has end with their result or with a refusal.
 * {@code -Dheap.megabytes=256 -Dheap.rows=1000000} is the large run.
 */
@Timeout(1_800)
@Tag("ci")
class SmallHeapTest {
    @Test
    @Tag("extended")
    void noStatementRunsOutOfMemory(@TempDir Path directory) throws Exception {
        run(
                directory,
                Integer.getInteger("heap.megabytes", 64),
                Statements.class,
                "jdbc:partita:file:" + directory.resolve("data") + "?scanPolicy=allow",
                System.getProperty("heap.rows", "60000"));
    }

    /** With {@code -Dheap.megabytes=512 -Dheap.groups=10000000}, the columns of the table have more than ten times the size of their cache. */
    @Test
    @Tag("extended")
    void reportsOnALargeTableAreRight(@TempDir Path directory) throws Exception {
        run(
                directory,
                Integer.getInteger("heap.megabytes", 64),
                LargeReports.class,
                "jdbc:partita:file:" + directory.resolve("data") + "?scanPolicy=allow",
                System.getProperty("heap.groups", "400000"));
    }

    @Test
    void whatDoublesEndsWithoutATimeOut(@TempDir Path directory) throws Exception {
        run(directory, 96, Doubling.class);
    }

    @Test
    @EnabledIfSystemProperty(named = "heap.extremes", matches = "true")
    void extremeStatementsEnd(@TempDir Path directory) throws Exception {
        run(directory, 256, Extremes.class);
    }

    private static void run(Path directory, int megabytes, Class<?> program, String... arguments) throws Exception {
        Path log = directory.resolve("log");
        Stream<String> java = Stream.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx" + megabytes + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName());
        Process process = new ProcessBuilder(
                        Stream.concat(java, Stream.of(arguments)).toList())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int exit = process.waitFor();
            assertThat(exit).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs in the process with the small heap. */
    static final class Statements {
        /** Small as a part of an item, and large as objects. */
        private static final String LIST = "[" + "k + 1, ".repeat(24) + "k]";

        private static final List<String> TOO_LARGE = List.of(
                "INSERT INTO data (k, v) VALUES " + "(-1, REPEAT('x', 300000)), ".repeat(1_000)
                        + "(-1, '') RETURNING k",
                "SELECT ARRAY_AGG(k ORDER BY REPEAT(v, 10)) FROM data",
                "SELECT LISTAGG(k, REPEAT('x', 100000)) FROM data WHERE k < 9000");

        private static final List<String> SPILLED = List.of(
                "SELECT k FROM data ORDER BY REPEAT(v, 10)",
                "SELECT k FROM data ORDER BY REPEAT(v, 10) LIMIT 90000",
                "SELECT DISTINCT " + LIST + " FROM data",
                "SELECT " + LIST + " FROM data UNION SELECT [1]",
                "SELECT [1] EXCEPT SELECT " + LIST + " FROM data",
                "SELECT k, MAX(REPEAT(v, 10)) FROM data GROUP BY k",
                "SELECT k, ANY_VALUE(" + LIST + ") FROM data GROUP BY k",
                "SELECT COUNT(DISTINCT " + LIST + ") FROM data",
                "SELECT COUNT(*) FROM data a JOIN data b ON REPEAT(a.v, 10) = REPEAT(b.v, 10)",
                "SELECT RANK() OVER (ORDER BY REPEAT(v, 10)) FROM data",
                "SELECT LAG(REPEAT(v, 1000)) OVER (ORDER BY k) FROM data WHERE k < 300",
                "SELECT LAST_VALUE(REPEAT(v, 1000)) OVER (ORDER BY k) FROM data WHERE k < 300");

        private Statements() {}

        public static void main(String[] arguments) throws SQLException {
            int rows = Integer.parseInt(arguments[1]);
            try (Connection connection = DriverManager.getConnection(arguments[0]);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE data (k NUMBER PARTITION KEY, v STRING, l LIST)");
                batches(connection, rows);
                parameters(connection);
                try (Connection inMemory = DriverManager.getConnection(arguments[0] + "&maxSpillBytes=0");
                        Statement refusing = inMemory.createStatement()) {
                    for (String text :
                            Stream.concat(TOO_LARGE.stream(), SPILLED.stream()).toList()) {
                        System.out.println(text.substring(0, Math.min(text.length(), 80)));
                        refused(() -> count(refusing, text), "54P03", "maxIntermediateBytes");
                    }
                }
                for (String text : SPILLED) {
                    System.out.println(text);
                    assertThat(count(statement, text)).isPositive();
                }
                for (String text : TOO_LARGE) {
                    System.out.println(text.substring(0, Math.min(text.length(), 80)));
                    refused(() -> count(statement, text), "54P03", "maxIntermediateBytes");
                }
                assertThat(count(statement, "SELECT * FROM data WHERE k < " + rows / 8 + " ORDER BY k"))
                        .isEqualTo(rows / 8);
                enlargedPages(arguments[0]);
                enlargedPages(arguments[0] + "&pushDown=false");
                assertThat(statement.executeUpdate("DELETE FROM data WHERE k > (SELECT MIN(k) FROM data)"))
                        .isEqualTo(rows - 1);
            }
        }

        /** The rows that are computed of one page have more bytes than the heap. */
        private static void enlargedPages(String url) throws SQLException {
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                for (String text : List.of(
                        "SELECT REPEAT(v, 1000) FROM data WHERE k < 6000",
                        "SELECT RPAD(v, 100000, 'x') FROM data WHERE k + 0 < 6000",
                        "SELECT [" + (LIST + ", ").repeat(20) + "k] FROM data WHERE k < 6000",
                        "SELECT DISTINCT REPEAT(v, 50) FROM data WHERE k < 6000",
                        "SELECT k, MAX(REPEAT(v, 50)) FROM data WHERE k < 6000 GROUP BY k")) {
                    System.out.println(text);
                    assertThat(count(statement, text)).isEqualTo(6_000);
                }
            }
        }

        private static void batches(Connection connection, int rows) throws SQLException {
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO data (k, v) VALUES (?, ?)")) {
                for (int i = 0; i < rows * 3 / 2; i++) {
                    insert.setInt(1, i % rows);
                    insert.setString(2, i + "x".repeat(200));
                    insert.addBatch();
                }
                int[] counts = catchThrowableOfType(BatchUpdateException.class, insert::executeBatch)
                        .getUpdateCounts();
                assertThat(counts).hasSize(rows * 3 / 2);
                assertThat(IntStream.range(0, counts.length)
                                .allMatch(i -> counts[i] == (i < rows ? 1 : Statement.EXECUTE_FAILED)))
                        .isTrue();
            }
        }

        private static void parameters(Connection connection) throws SQLException {
            String large = "%".repeat((int) (Runtime.getRuntime().maxMemory() / 5));
            for (String text : List.of(
                    "INSERT INTO data (k, v) VALUES (-1, ?)",
                    "UPDATE data SET l = ? WHERE k = 1",
                    "DELETE FROM data WHERE v LIKE ?")) {
                System.out.println(text);
                try (PreparedStatement statement = connection.prepareStatement(text)) {
                    statement.setString(1, large);
                    refused(statement::execute, "22001", "parameter 1");
                    refused(statement::addBatch, "22001", "parameter 1");
                }
            }
        }

        private static int count(Statement statement, String text) throws SQLException {
            int count = 0;
            try (ResultSet rows = statement.executeQuery(text)) {
                while (rows.next()) {
                    count++;
                }
            }
            return count;
        }
    }

    /** Runs statements on a new database, and returns the number of rows of the last one. */
    private static int rows(List<String> script, int timeOut) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(timeOut);
            int count = 0;
            for (String text : Stream.concat(ExtremeStatements.SCHEMA.stream(), script.stream())
                    .toList()) {
                if (statement.execute(text)) {
                    ResultSet rows = statement.getResultSet();
                    for (count = 0; rows.next(); count++) {
                        rows.getString(1);
                    }
                }
            }
            return count;
        }
    }

    /** Each of these would take years or all memory if its work doubled at each level. */
    static final class Doubling {
        private Doubling() {}

        public static void main(String[] arguments) throws SQLException {
            for (String link : List.of(
                    ExtremeStatements.TRIPLING,
                    "SELECT a + SUM(a) OVER (ORDER BY a) AS a FROM @ x",
                    "SELECT a FROM tab WHERE a NOT IN (SELECT -a FROM @ x)")) {
                assertThat(rows(List.of("EXPLAIN " + commonTables(link, 30), commonTables(link, 30)), 0))
                        .as(link)
                        .isEqualTo(3);
            }
            assertThat(rows(views(ExtremeStatements.TRIPLING), 0)).isEqualTo(3);
            assertThat(rows(
                            List.of("SELECT x.a FROM tab x, tab y WHERE " + list("x.a + # = y.a + #", " AND ", 6_000)),
                            0))
                    .isEqualTo(3);

            assertThat(rows(
                            List.of("SELECT a FROM tab WHERE "
                                    + nested("(@ NOT BETWEEN FALSE AND (a > 5))", "(a > 1)", 48)),
                            0))
                    .isEqualTo(2);
            assertThat(rows(
                            List.of("SELECT x.a FROM tab x, tab y WHERE " + list("x.a + # > y.a", " AND ", 1_000)
                                    + " AND x.a = 2"),
                            0))
                    .isEqualTo(2);
            assertThat(rows(
                            List.of("SELECT a FROM tab WHERE a IN (" + list("#", ",", 3_000) + ") AND s IN ('x', "
                                    + list("'#'", ",", 3_000) + ")"),
                            0))
                    .isOne();
            assertThat(rows(
                            List.of("SELECT LENGTH(s) FROM (VALUES " + list("(REPEAT('x', 999000 + #))", ",", 200)
                                    + ") v (s)"),
                            0))
                    .isEqualTo(200);
            ExtremeStatements.GROWING_VALUES.forEach(
                    step -> fails(ExtremeStatements.recursion(step), "22001", "would make"));
            fails("SELECT DISTINCT " + list("REPEAT(s, 999000 + #)", ",", 200) + " FROM tab", "22001", "bytes");
            fails("SELECT " + nested("(@ IS DISTINCT FROM NULL)", "a", 48) + " FROM tab", "54001", "parts");
            fails("UPDATE tab SET " + list("c# = REPEAT('x', 999000)", ",", 200) + " WHERE id = 1", "22001", "bytes");
            fails("SELECT " + list("MAX(REPEAT(s, 100000 + #))", ",", 900) + " FROM tab", "54P03", "bytes");
            fails(commonTables("SELECT *, x.* FROM @ x", 40), "54001", "parts");
            fails(commonTables("SELECT a FROM @ x GROUP BY GROUPING SETS ((a), (a))", 40), "54001", "parts");
            fails("SELECT * FROM (SELECT " + list("a", ",", 10_001) + " FROM tab) x", "54001", "columns");
            fails("SELECT a FROM tab WHERE a IN (" + list("1", ",", 500_000) + ")", "42601", "words and signs");
            String block = "DO $$ DECLARE s TEXT := REPEAT('x', 1000000); %s BEGIN %s; END $$";
            fails(
                    block.formatted("", "EXECUTE 'SELECT 1' USING " + list("LEFT(s, 999000 + #)", ",", 700)),
                    "54P03",
                    "values of the block");
            fails(
                    block.formatted("", "RAISE NOTICE '" + "% ".repeat(700) + "', " + list("s", ",", 700)),
                    "54P03",
                    "values of the block");
            fails(
                    block.formatted(list("v# TEXT := LEFT(s, 999000 + #);", " ", 700), "NULL"),
                    "54P03",
                    "values of the block");
        }

        private static void fails(String text, String sqlState, String words) {
            refused(() -> rows(List.of(text), 0), sqlState, words);
        }
    }

    /** A script may end with rows, a refusal or its time-out. */
    static final class Extremes {
        private Extremes() {}

        public static void main(String[] arguments) {
            for (ExtremeStatements.Script script : ExtremeStatements.all()) {
                System.out.println(script.name());
                try {
                    rows(script.statements(), 10);
                } catch (SQLException refusal) {
                    if (refusal.getSQLState().startsWith("XX") || refusal.getCause() instanceof Error) {
                        throw new AssertionError(refusal);
                    }
                }
            }
        }
    }
}
