package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.preservation.Answers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports on cached columns give the rows of reports on items, between commits, in old snapshots, after own writes, in forks and after conversions. */
final class ColumnHistoriesTest {

    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE shops (id INT PRIMARY KEY, city TEXT, chain INT)",
            "CREATE TABLE sales (id INT PRIMARY KEY, shop INT, amount NUMERIC(12, 2), note TEXT, sold TIMESTAMPTZ)",
            "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY)",
            "INSERT INTO shops SELECT g, CASE WHEN g < 18 THEN 'city ' || g % 4 END, g % 6 FROM GENERATE_SERIES(1, 20) g",
            """
            INSERT INTO sales SELECT g, NULLIF(g * 7 % 25, 0), NULLIF(g * 37 % 1000, 5) * 0.25, 'note ' || g,
                TIMESTAMPTZ '2024-03-01 00:00:00+00' + g * INTERVAL '1000 seconds' FROM GENERATE_SERIES(1, 6000) g""",
            """
            INSERT INTO app (pk, sk, amount, sold, address) SELECT 'USER#' || id % 99, 'ORDER#' || id, amount,
                TO_CHAR(sold, 'YYYY-MM-DD HH24:MI:SS'), {'shop': shop} FROM sales WHERE id <= 2000""",
            """
            CREATE VIEW orders AS SELECT sk, amount, sold, address.shop AS shop FROM app WHERE begins_with(sk, 'ORDER#')
            WITH RULES (amount NUMBER, sold TIMESTAMP)""");

    private static final List<String> REPORTS = List.of(
            "SELECT shop, COUNT(*), SUM(amount), AVG(amount), MIN(note), MAX(sold) FROM sales GROUP BY shop ORDER BY 1",
            "SELECT DATE_TRUNC('day', sold), COUNT(DISTINCT shop), SUM(amount) FILTER (WHERE note LIKE '%7%') FROM sales GROUP BY 1 ORDER BY 1",
            "SELECT COUNT(*) FROM sales WHERE amount > 100 AND shop <> 3",
            "SELECT COUNT(*) FROM sales WHERE sold >= '2024-03-31 03:00' AND amount * 2 < 300",
            "SELECT * FROM sales WHERE amount = 9.25 ORDER BY id",
            "SELECT * FROM sales ORDER BY sold DESC, id LIMIT 5",
            "SELECT city, SUM(CASE WHEN amount > 99 THEN amount ELSE 0 END) FROM sales JOIN shops ON shops.id = shop GROUP BY 1 ORDER BY 1",
            "SELECT city, COUNT(*) FROM sales LEFT JOIN shops ON chain = shop AND amount > 10 * shops.id GROUP BY 1 ORDER BY 1",
            "SELECT SUM(amount) FROM sales WHERE EXISTS (SELECT FROM shops WHERE chain = shop AND shops.id < amount)",
            "SELECT SUM(amount) FROM sales WHERE NOT EXISTS (SELECT FROM shops WHERE chain = shop AND shops.id < amount)",
            "SELECT s.id, n FROM (SELECT amount, COUNT(*) n FROM sales GROUP BY amount) g JOIN shops s ON s.chain = g.amount ORDER BY 1",
            "SELECT COUNT(*), SUM(a.amount) FROM sales a JOIN sales b ON b.id % 1 = a.id % 1 AND b.id = a.id + 1 JOIN shops ON shops.id = b.shop",
            "SELECT id FROM shops WHERE NOT EXISTS (SELECT FROM sales WHERE amount = NULLIF(chain, 2) * 50 AND sales.id > 250 * shops.id) ORDER BY 1",
            "SELECT id, n FROM shops LEFT JOIN (SELECT id / 2 half, COUNT(*) n FROM sales GROUP BY 1) g ON half = NULLIF(chain, 3) ORDER BY 1",
            "SELECT DATE_TRUNC('month', sold), shop, SUM(amount) FROM orders WHERE sold < '2024-03-20' GROUP BY 1, 2 ORDER BY 1, 2");

    @TempDir
    private Path directory;

    static LongStream seeds() {
        return Seeds.several(2);
    }

    private static Connection connect(String url, String properties) throws SQLException {
        return DriverManager.getConnection(url + (url.contains("?") ? "&" : "?")
                + "dialect=postgresql&scanPolicy=allow&timeZone=Europe/Berlin&" + properties);
    }

    private static String write(Random random, int rows) {
        int first = random.nextInt(6_000);
        String some = " WHERE id BETWEEN " + first + " AND " + (first + rows);
        return switch (random.nextInt(4)) {
            case 0 -> "DELETE FROM sales" + some;
            case 1 ->
                "INSERT INTO sales SELECT g, g % 7, 9.25, 'new', '2024-06-01' FROM GENERATE_SERIES(" + first + ", "
                        + (first + rows) + ") g ON CONFLICT DO NOTHING";
            case 2 -> "UPDATE app SET amount = " + first + " WHERE pk = 'USER#" + first % 99 + "'";
            default -> "UPDATE sales SET amount = amount + 0.01, shop = 3" + some;
        };
    }

    private static void checkHistory(String url, Random random, int steps) throws SQLException {
        try (Connection writer = connect(url, "");
                Connection columns = connect(url, "");
                Connection items = connect(url, "pushDown=false")) {
            Answers.run(writer, SCHEMA.toArray(String[]::new));
            for (int step = 0; step < steps; step++) {
                List<String> before = new ArrayList<>(
                        List.of("BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT MAX(note) FROM sales"));
                if (step % 3 == 1) {
                    before.add("UPDATE sales SET amount = 1 WHERE id BETWEEN 1 AND " + (step % 2 == 0 ? 3 : 50));
                    before.add("INSERT INTO sales (id, shop, amount) VALUES (9000, 1, 9.25)");
                } else if (step % 6 == 5) {
                    before.add("ALTER TABLE sales ALTER COLUMN amount TYPE NUMERIC(12, 0)");
                }
                String expected = reports(items, before, () -> {});
                String later = before.size() > 2 ? "SELECT 1" : write(random, 20);
                assertThat(reports(columns, before, () -> Answers.attempt(writer, later)))
                        .as("step %d", step)
                        .isEqualTo(expected);
                Answers.run(
                        writer,
                        step == steps / 2
                                ? "ALTER TABLE sales ALTER COLUMN amount TYPE NUMERIC(12, 1)"
                                : write(random, step % 4 == 0 ? 900 : 9));
            }
        }
    }

    private static String reports(Connection connection, List<String> before, Runnable meanwhile) throws SQLException {
        Answers.run(connection, before.toArray(String[]::new));
        Answers.run(connection, "SELECT COUNT(amount) FROM app");
        meanwhile.run();
        StringBuilder answers = new StringBuilder();
        for (String report : REPORTS) {
            answers.append(report)
                    .append('\n')
                    .append(Answers.run(connection, report))
                    .append('\n');
        }
        Answers.run(connection, "ROLLBACK");
        return answers.toString();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("ci")
    void onDisk(long seed) throws SQLException {
        checkHistory("jdbc:partita:file:" + directory, new Random(seed), 12);
    }

    @Test
    @Tag("cluster")
    @Tag("extended")
    void onACluster() throws Exception {
        ClusterHome cluster = new ClusterHome(directory, 16);
        try {
            checkHistory(cluster.open(), new Random(Seeds.one()), 6);
        } finally {
            cluster.stop();
        }
    }

    @Test
    void aJoinWhoseRowsDoNotFitGivesTheSame() throws SQLException {
        String url = "jdbc:partita:file:" + directory;
        try (Connection ample = connect(url, "");
                Connection tight = connect(url, "maxIntermediateBytes=3000")) {
            Answers.run(ample, SCHEMA.toArray(String[]::new));
            for (String report : REPORTS.subList(6, 14)) {
                assertThat(Answers.run(tight, report)).as(report).isEqualTo(Answers.run(ample, report));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "part, id"})
    void aReportSeesAnyNumberOfOwnWrites(String key) throws SQLException {
        try (Connection connection = connect("jdbc:partita:mem:", "");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (part INT, id INT, v INT, PRIMARY KEY (" + key + "))");
            statement.execute("INSERT INTO t SELECT i % 7, i, 1 FROM generate_series(1, 1000) g (i)");
            connection.setAutoCommit(false);
            for (int written = 1; written <= 210; written++) {
                statement.execute("UPDATE t SET v = 2 WHERE part = " + written % 7 + " AND id = " + written);
                try (ResultSet sum = statement.executeQuery("SELECT SUM(v) FROM t WHERE v > 0 AND v <> 5")) {
                    assertThat(sum.next()).isTrue();
                    assertThat(sum.getInt(1)).isEqualTo(1_000 + written);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LEFT(v, 2)",
                "LEFT(v, 8)",
                "LEFT(v, -1)",
                "SUBSTRING(v, 1, 3)",
                "SUBSTRING(v, 2, 2)",
                "SUBSTRING(v, 0, 3)",
                "UPPER(SUBSTRING(v, 3, 6))"
            })
    void aSliceOfManyTextsGivesTheSame(String slice) throws SQLException {
        String url = "jdbc:partita:file:" + directory + "?scanPolicy=allow";
        try (Connection columns = DriverManager.getConnection(url);
                Connection items = DriverManager.getConnection(url + "&pushDown=false")) {
            Answers.run(
                    columns,
                    "CREATE TABLE t (id NUMBER PARTITION KEY)",
                    "INSERT INTO t (id, v) SELECT g, LEFT(['a', 'ab', 'aä', 'äa', 'aö'][g % 5] || g * 7, g % 11) FROM GENERATE_SERIES(1, 3000) g",
                    "INSERT INTO t (id, v) VALUES (-1, 12345), (-2, NULL), (-3, TRUE)");
            String report = "SELECT " + slice + ", COUNT(*) FROM t GROUP BY 1 ORDER BY 1";
            assertThat(Answers.run(columns, report)).isEqualTo(Answers.run(items, report));
        }
    }

    @Test
    void unitsDoNotDependOnTheCache() throws SQLException {
        try (Connection connection = connect("jdbc:partita:file:" + directory, "")) {
            Answers.run(connection, SCHEMA.toArray(String[]::new));
            Answers.run(connection, "ANALYZE");
            List<String> cold = units(connection);
            assertThat(units(connection)).isEqualTo(cold);
        }
    }

    private static List<String> units(Connection connection) throws SQLException {
        List<String> units = new ArrayList<>();
        for (String report : REPORTS) {
            Matcher actual = Pattern.compile("actual: .*? items returned")
                    .matcher(Answers.run(connection, "EXPLAIN ANALYZE " + report));
            assertThat(actual.find()).isTrue();
            units.add(actual.group());
        }
        return units;
    }
}
