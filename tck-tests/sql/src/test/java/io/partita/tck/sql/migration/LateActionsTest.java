package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The later rows of a statement in a draft are found as they were before it, whatever foreign keys do. */
final class LateActionsTest {

    private static final String URL = "jdbc:partita:mem:?dialect=postgresql&scanPolicy=allow&atomicStatements=always";
    private static final String SERIES = " FROM generate_series(0, 1499) g (i)";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ON DELETE SET NULL | DELETE FROM tree WHERE up IS NOT NULL | 1500
            ON DELETE SET NULL | DELETE FROM tree WHERE up > 9 RETURNING up | 1480
            ON DELETE SET DEFAULT | DELETE FROM tree WHERE up > 0 AND id < 1400 | 1398
            ON DELETE CASCADE | DELETE FROM tree WHERE id BETWEEN 1 AND 1400 RETURNING id | 1400
            ON DELETE RESTRICT | DELETE FROM tree WHERE id > 0 | 1499
            ON DELETE RESTRICT | DELETE FROM tree WHERE id < 1499 | 23503
            ON UPDATE CASCADE | UPDATE tree SET id = id + 5000 WHERE up < 5000 | 1500
            ON UPDATE CASCADE | UPDATE tree SET id = id + 5000, up = up + 5000 | 1500
            ON UPDATE SET NULL | UPDATE tree SET id = id + 5000, n = up | 1500
            ON UPDATE NO ACTION | UPDATE tree SET up = id + 1 | 23503
            ON DELETE CASCADE | DELETE FROM tree USING tree t WHERE t.up = tree.up AND t.up > 0 | 1498
            """)
    void aTableRefersToItself(String action, String statement, String outcome) throws SQLException {
        same(
                "CREATE TABLE tree (id INT PRIMARY KEY, n INT, up INT DEFAULT 0 REFERENCES tree " + action
                        + ")\nINSERT INTO tree SELECT i, 0, i / 2" + SERIES,
                statement,
                outcome);
    }

    @Test
    void anActionComesBackThroughAnotherTable() throws SQLException {
        same("""
                CREATE TABLE tree (id INT PRIMARY KEY, n INT, up INT)
                INSERT INTO tree SELECT i, 0, 1499 - i#
                CREATE TABLE leaf (id INT PRIMARY KEY REFERENCES tree ON DELETE CASCADE)
                INSERT INTO leaf SELECT i#
                ALTER TABLE tree ADD FOREIGN KEY (up) REFERENCES leaf ON DELETE SET NULL""".replace("#", SERIES), "DELETE FROM tree WHERE up > 9", "1490");
    }

    @ParameterizedTest
    @CsvSource({"1499, 21000", "1500, 1500"})
    void anUpsertWritesEachRowOnce(int keys, String outcome) throws SQLException {
        same(
                "CREATE TABLE tree (id INT PRIMARY KEY, n INT, up INT)\nINSERT INTO tree VALUES (7, 0, 0)",
                "INSERT INTO tree SELECT i % " + keys + ", i, 0" + SERIES
                        + " ON CONFLICT (id) DO UPDATE SET n = excluded.n",
                outcome);
    }

    /** Compares a statement in a draft with the same one in a single commit. */
    private static void same(String script, String statement, String outcome) throws SQLException {
        assertThat(run(URL + "&maxIntermediateBytes=400000", script, statement))
                .startsWith(outcome)
                .isEqualTo(run(URL, script, statement));
    }

    /** Returns the count or the SQLSTATE, the returned values, and the rows of the table. */
    private static List<String> run(String url, String script, String sql) throws SQLException {
        List<String> seen = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String line : script.lines().toList()) {
                statement.execute(line);
            }
            try {
                boolean hasRows = statement.execute(sql);
                seen.addAll(hasRows ? sorted(statement.getResultSet()) : List.of());
                seen.add(0, Integer.toString(hasRows ? seen.size() : statement.getUpdateCount()));
            } catch (SQLException refusal) {
                seen.add(refusal.getSQLState());
            }
            seen.addAll(sorted(statement.executeQuery("SELECT concat(id, ' ', n, ' ', up) FROM tree")));
        }
        return seen;
    }

    private static List<String> sorted(ResultSet rows) throws SQLException {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
            values.add(String.valueOf(rows.getString(1)));
        }
        return values.stream().sorted().toList();
    }
}
