package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement gives the same rows however little memory it has, and leaves no file behind. */
class SpillTest {
    /** Each has only one right order of its rows if it ends with ORDER BY. */
    private static final List<String> QUERIES = List.of(
            "SELECT * FROM a ORDER BY s DESC, k, id",
            "SELECT id FROM a ORDER BY k NULLS FIRST, id LIMIT 150 OFFSET 7",
            "SELECT DISTINCT k, s FROM a ORDER BY s, k DESC",
            "SELECT k, s FROM a UNION SELECT k, s FROM b",
            "SELECT k, s FROM a INTERSECT SELECT k, s FROM b",
            "SELECT k FROM a INTERSECT ALL SELECT k FROM b",
            "SELECT k, s FROM a EXCEPT SELECT k, s FROM b WHERE id < 3",
            "SELECT k FROM a EXCEPT ALL SELECT k FROM b",
            "SELECT k, COUNT(*), SUM(d), MAX(s), COUNT(DISTINCT s), MEDIAN(d), ARRAY_AGG(id ORDER BY id DESC) FROM a WHERE k > 0 GROUP BY k",
            "SELECT COUNT(DISTINCT k), SUM(DISTINCT d), COUNT(DISTINCT (k, s)), MIN(s) FROM a",
            "SELECT k, s, GROUPING(k, s), COUNT(DISTINCT d) FROM a GROUP BY CUBE (k, s)",
            "SELECT a.id, b.id FROM a JOIN b ON a.k = b.k",
            "SELECT a.id, b.id FROM a FULL JOIN b ON a.k = b.k AND a.d < b.d",
            "SELECT a.id, b.id FROM a LEFT JOIN b ON a.k IS NOT DISTINCT FROM b.k AND a.s = b.s",
            "SELECT a.id, b.id FROM a RIGHT JOIN b ON a.id = b.k + b.id",
            "SELECT a.id, b.id FROM a LEFT JOIN b ON a.d > b.d + 45 WHERE a.id < 40",
            "SELECT a.id, b.s FROM a LEFT JOIN b ON b.id = a.k WHERE a.id IN (1, 2, 3, 4, 5, 6, 7, 8, 9)",
            "SELECT id FROM a WHERE EXISTS (SELECT 1 FROM b WHERE b.k = a.k AND b.d > a.d)",
            "SELECT id FROM a WHERE NOT EXISTS (SELECT 1 FROM b WHERE b.k = a.k)",
            "SELECT id, RANK() OVER w, CUME_DIST() OVER w, SUM(d) OVER w, COUNT(*) OVER (PARTITION BY s) FROM a WINDOW w AS (ORDER BY k)",
            "SELECT id, LAG(s, 3) IGNORE NULLS OVER w, MIN(d) OVER (w ROWS BETWEEN 40 PRECEDING AND 2 FOLLOWING), NTILE(7) OVER w FROM a WINDOW w AS (PARTITION BY id % 2 ORDER BY id)",
            "SELECT id, AVG(d) OVER (ORDER BY k DESC RANGE BETWEEN 3 PRECEDING AND 1 FOLLOWING) FROM a",
            "WITH t AS MATERIALIZED (SELECT * FROM a) SELECT x.id, y.s FROM t x JOIN t y ON x.k = y.id",
            "WITH RECURSIVE t(id, n) AS (SELECT id, 0 FROM a UNION ALL SELECT k, n + 1 FROM t JOIN b USING (id) WHERE n < 2) SELECT * FROM t");

    private static final String LARGE_SORT = "SELECT g FROM GENERATE_SERIES(1, 20000) g ORDER BY -g";

    @ParameterizedTest
    @ValueSource(ints = {3_000, 40_000})
    void theRowsDoNotDependOnTheMemory(int bytes) throws Exception {
        Random random = new Random(Seeds.one());
        String url = "jdbc:partita:mem:spill" + bytes + "?scanPolicy=allow&scanSegments=3";
        try (Connection roomy = DriverManager.getConnection(url);
                Connection tight = DriverManager.getConnection(url + "&maxIntermediateBytes=" + bytes)) {
            fill(roomy, "a", random);
            fill(roomy, "b", random);
            for (String query : QUERIES) {
                // The values that one group collects have to fit.
                if (bytes > 10_000 || !query.contains("MEDIAN")) {
                    assertThat(rows(tight, query)).as(query).isEqualTo(rows(roomy, query));
                }
                assertThat(openFiles()).as(query).isEmpty();
            }
        }
    }

    private static void fill(Connection connection, String table, Random random) throws SQLException {
        rows(connection, "CREATE TABLE " + table + " (id INT PRIMARY KEY, k INT, s TEXT, d DECIMAL)");
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO " + table + " VALUES (?, ?, ?, ?)")) {
            for (int id = 0; id < 400; id++) {
                insert.setInt(1, id);
                // A tenth of the rows have one key, which no division into parts can separate.
                insert.setObject(
                        2,
                        random.nextInt(10) == 0
                                ? null
                                : Integer.valueOf(random.nextInt(10) == 0 ? 0 : random.nextInt(200)));
                insert.setString(3, random.nextInt(8) == 0 ? null : "ä😀" + random.nextInt(9));
                insert.setBigDecimal(
                        4,
                        BigDecimal.valueOf(random.nextLong(-500, 50_000_000_000L), 9)
                                .setScale(random.nextInt(10), RoundingMode.DOWN));
                insert.execute();
            }
        }
    }

    private static List<String> rows(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.execute(sql) ? statement.getResultSet() : null) {
            while (result != null && result.next()) {
                StringJoiner row = new StringJoiner("|");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
        }
        return sql.matches("[^(]* ORDER BY .*") ? rows : rows.stream().sorted().toList();
    }

    /** The handles of this process on temporary files of statements. Only Linux lists them. */
    private static List<Path> openFiles() throws IOException {
        Path handles = Path.of("/proc/self/fd");
        try (Stream<Path> all = Files.isDirectory(handles) ? Files.list(handles) : Stream.empty()) {
            return all.filter(handle -> target(handle).contains(".spill")).toList();
        }
    }

    private static String target(Path handle) {
        try {
            return Files.readSymbolicLink(handle).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileIsPrivateHasNoNameAndEndsWithACancel() throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?maxIntermediateBytes=100000");
                Statement statement = connection.createStatement()) {
            ResultSet rows = statement.executeQuery(LARGE_SORT);
            assertThat(openFiles()).hasSize(1);
            assertThat(target(openFiles().get(0))).endsWith("(deleted)");
            assertThat(Files.getPosixFilePermissions(openFiles().get(0)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            statement.cancel();
            assertThatThrownBy(() -> {
                        while (rows.next()) {
                            assertThat(rows.getInt(1)).isPositive();
                        }
                    })
                    .hasMessageContaining("cancelled");
            assertThat(openFiles()).isEmpty();
        }
    }

    @Test
    void anErrorLeavesNoFile() throws Exception {
        try (Connection connection =
                DriverManager.getConnection("jdbc:partita:mem:?maxIntermediateBytes=20000&maxSpillBytes=100000")) {
            for (String query : List.of(
                    LARGE_SORT,
                    "SELECT DISTINCT g FROM # g",
                    "SELECT g, COUNT(DISTINCT g) FROM # g GROUP BY g",
                    "SELECT 1 FROM # g JOIN # h ON g = h",
                    "SELECT * FROM # EXCEPT SELECT * FROM #",
                    "SELECT LAG(g) OVER (ORDER BY g) FROM # g",
                    "WITH t AS MATERIALIZED (SELECT * FROM #) SELECT COUNT(*) FROM t")) {
                assertThatThrownBy(() -> rows(connection, query.replace("#", "GENERATE_SERIES(1, 50000)")), query)
                        .hasMessageContaining("raise maxSpillBytes")
                        .hasFieldOrPropertyWithValue("SQLState", "54P05");
                assertThat(openFiles()).as(query).isEmpty();
            }
        }
    }
}
