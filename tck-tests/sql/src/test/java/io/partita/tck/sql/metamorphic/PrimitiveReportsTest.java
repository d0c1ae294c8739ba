package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Seeds;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reports that read stored bytes give the rows of those that decode each item. */
final class PrimitiveReportsTest {
    private static final List<String> NUMBERS = List.of(
            "0",
            "1",
            "-1",
            "7",
            "100",
            "2.5",
            "-0.0001",
            "0.00001",
            "99999999999999",
            "-99999999999999.99",
            "100000000000000",
            "1E+30",
            "12345678901234567890.5",
            "NULL",
            "MISSING");
    private static final List<String> KEYS = List.of(
            "''",
            "'a'",
            "'01'",
            "1",
            "1.5",
            "TRUE",
            "NULL",
            "MISSING",
            "'ünï'",
            "[1]",
            "'123456'",
            "'1234567'",
            "'1234567890123456789012'",
            "'1234567890123456789013'",
            "'12345678901234567890123'");
    private static final List<String> TIMES = List.of(
            "'2024-02-28'",
            "'2024-02-29'",
            "'2024-03-01'",
            "'2023-02-29'",
            "'2024-13-01'",
            "'2024-03-0x'",
            "'2024-02-28T10:00:00'",
            "'2024-03-01T00:00:00'",
            "'0001-01-01'",
            "1709251200",
            "NULL",
            "MISSING");
    private static final List<String> QUERIES = List.of(
            "SELECT k, COUNT(*), COUNT(n), SUM(n), AVG(m), MIN(n), MAX(m) FROM $ GROUP BY k",
            "SELECT n, g, COUNT(k), SUM(m), MAX(id) FROM $ GROUP BY n, g",
            "SELECT COUNT(DISTINCT k), SUM(DISTINCT n), SUM(big), AVG(big), COUNT(*) FROM $",
            "SELECT g, COUNT(DISTINCT n), MIN(m), MIN(note) FROM $ WHERE m > -1 GROUP BY g",
            "SELECT g, SUM(k) FROM $ WHERE k >= 0 GROUP BY g",
            "SELECT id, SUM(n) FROM $ GROUP BY id",
            "SELECT id FROM $ ORDER BY n DESC NULLS LAST, id DESC LIMIT 20",
            "SELECT id, k FROM $ ORDER BY g, id DESC LIMIT 7",
            "SELECT id FROM $ ORDER BY g DESC LIMIT 70 OFFSET 3",
            "SELECT id FROM $ WHERE m < 100 ORDER BY m DESC, g LIMIT 200",
            "SELECT id FROM $ WHERE NOT attribute_type(k, 'N') ORDER BY k NULLS LAST, id LIMIT 150",
            "SELECT id FROM $ ORDER BY id DESC, g LIMIT 1",
            "SELECT id FROM $ WHERE n = 7 AND m <= 2.5",
            "SELECT id FROM $ WHERE n > 0 AND n < 1",
            "SELECT id FROM $ WHERE n >= -0.0001 AND m BETWEEN 1 AND 100",
            "SELECT id FROM $ WHERE n > 99999999999999 OR m < 0",
            "SELECT id FROM $ WHERE k >= 1 AND n <> 1",
            "SELECT id FROM $ WHERE k IN ('', 'ünï', 1) AND NOT n BETWEEN 0 AND 2.5",
            "SELECT id FROM $ WHERE k > '1234567' OR note = 'xxx'",
            "SELECT id FROM $ WHERE NOT (k <> 'a' AND g < 30)",
            "SELECT id FROM $ WHERE k LIKE 'ü%' OR k LIKE '%567%'",
            "SELECT g, COUNT(*), SUM(n) FROM $ WHERE k LIKE '12%90%1%3' GROUP BY g",
            "SELECT COUNT(*) FROM $ WHERE k NOT LIKE '1%1' AND note LIKE '%xxxx%xxxx%'",
            "SELECT id FROM $ WHERE k LIKE '%ï' OR g > 38 OR k LIKE '_'",
            "SELECT id FROM $ WHERE d > DATE '2024-02-28'",
            "SELECT id FROM $ WHERE d <= TIMESTAMP '2024-02-28 09:00:00' ORDER BY g, id LIMIT 90",
            "SELECT COUNT(*), SUM(n) FROM $ WHERE d >= TIMESTAMP '2024-02-28 00:00:00.5' AND d <> DATE '2024-02-29'",
            "SELECT id FROM $ WHERE d BETWEEN DATE '2024-02-29' AND DATE '2024-03-01'",
            "SELECT id FROM $ WHERE d < e OR NOT d <> e");

    private final Random random = new Random(Seeds.one());

    private String any(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    private String item(int id) {
        return "{'p': 1, 'id': %d, 'k': %s, 'g': %d, 'n': %s, 'note': '%s', 'big': 99999999999999, 'm': %s, 'd': %s, 'e': %s}"
                .formatted(
                        id,
                        any(KEYS),
                        random.nextInt(40),
                        any(NUMBERS),
                        "x".repeat(random.nextInt(140)),
                        any(NUMBERS),
                        any(TIMES),
                        any(TIMES))
                .replaceAll(", '\\w': MISSING", "");
    }

    private static List<String> rows(Statement statement, String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery(query)) {
            while (result.next()) {
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    rows.add(result.getString(column));
                }
            }
        }
        return rows;
    }

    @Test
    void groupsFiltersAndSortsAgreeOnValuesOfEveryKind() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?scanPolicy=allow");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE facts (p NUMBER PARTITION KEY, id NUMBER SORT KEY, d DATE, e DATE)");
            for (int id = 0; id < 2_000; id += 100) {
                statement.execute(IntStream.range(id, id + 100)
                        .mapToObj(this::item)
                        .collect(Collectors.joining(", ", "INSERT /*+ STORED */ INTO facts VALUE [", "]")));
            }
            for (String query : QUERIES) {
                assertThat(rows(statement, query.replace("$", "facts")))
                        .as(query)
                        .isNotEmpty()
                        .isEqualTo(rows(
                                statement,
                                "WITH decoded AS MATERIALIZED (SELECT id, k, g, n, m, note, big, d, e FROM facts) "
                                        + query.replace("$", "decoded")));
            }
        }
    }
}
