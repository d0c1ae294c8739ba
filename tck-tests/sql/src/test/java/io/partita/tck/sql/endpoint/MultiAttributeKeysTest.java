package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Seeds;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table whose index has several attributes in its keys, beside the same table without an index. */
@Tag("ci")
final class MultiAttributeKeysTest extends DoctoredDatabase {
    private static final long SEED = Seeds.orElse(1);
    private static final int QUERIES = Integer.getInteger("keys.queries", 15);
    private static final List<String> COLUMNS = List.of("a", "b", "c", "d", "e", "f", "g", "h");

    private final Random random = new Random(SEED);
    private Connection indexed;
    private Connection plain;

    private void open(int partitions, int sorts) throws SQLException {
        indexed = amazon(new MultiAttributeIndex(
                endpoint, COLUMNS.subList(0, partitions), COLUMNS.subList(partitions, partitions + sorts))::answer);
        plain = DriverManager.getConnection("jdbc:partita:mem:");
        same("CREATE TABLE things (id NUMBER PARTITION KEY, " + String.join(" STRING, ", COLUMNS) + " STRING)");
        insert(0, 80);
        same("UPDATE things REMOVE " + COLUMNS.get(partitions + sorts - 1) + " WHERE id < 8");
    }

    @AfterEach
    void close() throws SQLException {
        plain.close();
    }

    private void insert(int from, int to) throws SQLException {
        same("INSERT INTO things VALUES "
                + IntStream.range(from, to)
                        .mapToObj(id -> COLUMNS.stream()
                                .map(column -> value())
                                .collect(Collectors.joining(", ", "(" + id + ", ", ")")))
                        .collect(Collectors.joining(", ")));
    }

    private String value() {
        return pick("'y'", "'y'", "'y'", "'y'", "'x'", "'yz'");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void same(String sql) throws SQLException {
        assertThat(run(indexed, sql)).as("partita.seed=%d: %s", SEED, sql).isEqualTo(run(plain, sql));
    }

    private String condition(int partitions, int sorts) {
        List<String> terms = new ArrayList<>();
        for (int i = 0; i < partitions + sorts; i++) {
            String equality = pick(" = 'y'", " = " + value(), " IN ('y', " + value() + ")");
            terms.add(COLUMNS.get(i)
                    + (i < partitions
                            ? equality
                            : pick(
                                    equality,
                                    equality,
                                    " IS NOT NULL",
                                    pick(" > 'x'", " LIKE 'y%'", " BETWEEN 'x' AND 'y'", " <> 'x'"))));
        }
        return String.join(" AND ", terms);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "1, 3", "2, 2", "4, 4"})
    void theIndexGivesTheRowsOfTheTable(int partitions, int sorts) throws SQLException {
        open(partitions, sorts);
        for (int i = 0; i < QUERIES; i++) {
            if (i == QUERIES / 2) {
                indexed.setAutoCommit(false);
                insert(100, 120);
            }
            String where = condition(partitions, sorts);
            assertThat(run(indexed, "EXPLAIN SELECT id FROM things WHERE " + where)
                            .toString())
                    .containsPattern("IndexQuery things.multi");
            String from = " FROM things WHERE " + pick(where, where, where + " OR " + condition(partitions, sorts));
            int first = partitions + random.nextInt(Math.max(1, sorts));
            List<String> order = COLUMNS.subList(first, Math.min(COLUMNS.size(), first + 1 + random.nextInt(2)));
            same("SELECT id" + from + " ORDER BY id");
            same("SELECT " + String.join(", ", order) + from + " ORDER BY "
                    + order.stream().map(column -> column + pick("", " DESC")).collect(Collectors.joining(", "))
                    + pick("", " LIMIT 5"));
        }
    }

    @Test
    void itIsDescribedPlannedAndWritten() throws SQLException {
        open(2, 2);
        assertThat(run(indexed, "SHOW INDEXES").get(0)).contains("multi|global|a, b|c, d|");
        assertThat(rows(indexed.getMetaData().getIndexInfo(null, null, "things", false, true))
                        .toString())
                .contains("2|b|null", "3|c|A", "4|d|A");
        String where = " WHERE a = 'y' AND b = 'y' AND c = 'y' AND d > 'x'";
        assertThat(run(indexed, "EXPLAIN SELECT id FROM things" + where + " ORDER BY d DESC")
                        .toString())
                .contains("(a = 'y', b = 'y', c = 'y', d > 'x') descending")
                .doesNotContain("Sort");
        same("SELECT COUNT(*) FROM things" + where);
        same("SELECT id FROM things WHERE a = 'y' ORDER BY id");
        same("SELECT id FROM things WHERE a = 'y' AND b = 'y' ORDER BY id");
        for (String on : List.of(
                "r.a = l.e AND r.b = l.f", "r.a = 'y' AND r.b = l.f", "r.a = l.e AND r.b = 'y' AND r.c = l.f")) {
            same("SELECT l.id, r.id FROM things l JOIN things r ON " + on
                    + " WHERE l.id IN (10, 11) AND r.c > 'a' AND r.d > 'a' ORDER BY 1, 2");
        }
        try (PreparedStatement query =
                indexed.prepareStatement("SELECT id FROM things.multi WHERE a = ? AND b IN (?) ORDER BY id")) {
            query.setString(1, "y");
            query.setObject(2, List.of("x", "y", ""));
            assertThat(rows(query.executeQuery()))
                    .isNotEmpty()
                    .isEqualTo(run(
                            plain,
                            "SELECT id FROM things WHERE a = 'y' AND b IN ('x', 'y') AND d IS NOT NULL ORDER BY id"));
        }
        same("UPDATE things SET b = 'moved'" + where);
        same("DELETE FROM things WHERE a = 'y' AND b = 'x' AND c > 'a' AND d > 'a'");
        same("SELECT * FROM things ORDER BY id");
    }
}
