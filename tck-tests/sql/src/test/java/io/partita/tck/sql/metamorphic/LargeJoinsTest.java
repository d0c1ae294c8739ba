package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scan that skips rows without a partner, and lookups on two threads, give the rows of a join of computed tables. */
@Tag("ci")
class LargeJoinsTest {

    private static final String COMPUTED =
            "WITH all_lines AS MATERIALIZED (SELECT * FROM lines), all_picks AS MATERIALIZED (SELECT * FROM picks) ";

    private static Connection connection;

    /** Sale 0 has more than a page of lines, and each other sale has four. */
    @BeforeAll
    static void load(@TempDir Path directory) throws SQLException {
        connection =
                DriverManager.getConnection("jdbc:partita:file:" + directory + "?dialect=postgresql&scanPolicy=allow");
        rows(
                "CREATE TABLE lines (sale INT, id INT, good INT, price NUMERIC(30, 8), day DATE, note TEXT, PRIMARY KEY (sale, id))");
        rows("CREATE TABLE picks (id INT PRIMARY KEY, sale INT, good INT, price NUMERIC(30, 8), note TEXT)");
        rows("""
                INSERT INTO lines SELECT g / 4, g, NULLIF(g % 997, 3), CASE WHEN g % 50 = 0 THEN g * 0.00000001 ELSE g % 300 * 0.25 END,
                  DATE '2024-02-01' + g % 60, 'n' || g % 500 FROM generate_series(4, 20000) g""");
        rows("INSERT INTO lines (sale, id, note) SELECT 0, g, repeat('x', 30000) FROM generate_series(1, 40) g");
        rows("""
                INSERT INTO picks SELECT g, g * 31 % 150 * 7, NULLIF(g * 5, 10), CASE WHEN g = 1 THEN 0.0000005 ELSE g * 0.5 END, 'n' || g
                FROM generate_series(1, 150) g""");
        rows("ANALYZE");
    }

    @AfterAll
    static void close() throws SQLException {
        connection.close();
    }

    private static List<String> rows(String text) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        rows.add(result.getString(column));
                    }
                }
            }
        }
        return rows;
    }

    private static void check(String join, String from) throws SQLException {
        String query = "SELECT count(*), sum(l.id + 0), count(l.day) FROM " + from;
        assertThat(String.join("\n", rows("EXPLAIN " + query.replace("$", "")))).contains(join);
        assertThat(rows(query.replace("$", "")))
                .isEqualTo(rows(COMPUTED + query.replace("$", "all_")))
                .first()
                .isNotEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            HashJoin   | $lines l JOIN $picks p ON p.good = l.good
            HashJoin   | $lines l JOIN $picks p ON p.good IS NOT DISTINCT FROM l.good
            HashJoin   | $lines l JOIN $picks p ON p.price = l.price
            HashJoin   | $lines l JOIN $picks p ON p.price = l.price AND p.id > 1
            HashJoin   | $lines l JOIN $picks p ON p.good = l.good AND p.note = l.note
            HashJoin   | $lines l JOIN $picks p ON p.good = l.good + 1
            HashJoin   | $lines l JOIN $picks p ON p.good = l.good WHERE l.day > DATE '2024-02-20'
            HashJoin   | $lines l LEFT JOIN $picks p ON p.good = l.good AND p.id < l.id
            HashJoin   | $lines l RIGHT JOIN $picks p ON p.good = l.good
            HashJoin   | $lines l FULL JOIN $picks p ON p.good = l.good
            HashJoin   | $lines l WHERE l.good IN (SELECT good FROM $picks)
            HashJoin   | $lines l WHERE NOT EXISTS (SELECT 1 FROM $picks p WHERE p.good = l.good)
            LookupJoin | $picks p JOIN $lines l ON l.sale = p.sale
            LookupJoin | $picks p LEFT JOIN $lines l ON l.sale = p.sale AND l.good > p.id
            """)
    void aJoinHasTheRowsOfComputedTables(String join, String from) throws SQLException {
        check(join, from);
    }

    @Test
    void lookupsSeeTheWritesOfTheirTransaction() throws SQLException {
        connection.setAutoCommit(false);
        try {
            rows("INSERT INTO lines (sale, id) SELECT sale, -id FROM picks");
            rows("DELETE FROM lines WHERE sale = 700");
            check("LookupJoin", "$picks p JOIN $lines l ON l.sale = p.sale");
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    @Test
    void aBudgetEndsLookups() {
        assertThatThrownBy(
                        () -> rows(
                                "SELECT /*+ BUDGET(units 60) */ sum(l.id) FROM picks p JOIN lines l ON l.sale = p.sale WHERE p.sale > 0"))
                .hasMessageContaining("budget");
    }
}
