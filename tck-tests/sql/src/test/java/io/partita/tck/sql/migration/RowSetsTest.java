package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaStatement;
import java.io.StringReader;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement that goes straight into a draft has the outcome that it has in one transaction. */
final class RowSetsTest {
    private static final int ROWS = 1_200;
    private static final String SERIES = " FROM generate_series(1, " + ROWS + ") g (i)";

    private interface Work {
        Object on(Connection connection) throws SQLException;
    }

    private final Connection whole = connect("");
    private final Connection drafted = connect("&maxIntermediateBytes=400000");

    RowSetsTest() throws SQLException {}

    private static Connection connect(String properties) throws SQLException {
        return DriverManager.getConnection("jdbc:partita:mem:" + UUID.randomUUID() + "?scanPolicy=allow" + properties);
    }

    @AfterEach
    void close() throws SQLException {
        try (whole) {
            drafted.close();
        }
    }

    private void create(String options) throws SQLException {
        for (String sql : List.of(
                "CREATE TABLE p (id INT PRIMARY KEY, up INT REFERENCES p)",
                "CREATE TABLE c (id INT PRIMARY KEY, p INT REFERENCES p ON DELETE CASCADE DEFERRABLE, code TEXT UNIQUE, n INT CHECK (n < 5000))"
                        + options)) {
            both(connection -> update(connection, sql));
        }
        same("INSERT INTO p SELECT i, CASE WHEN i < 9 THEN 1200 END" + SERIES, "1200");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void statementsKeepTheirConstraints(boolean hasIndexes) throws SQLException {
        create(hasIndexes ? "" : " WITH (unique_indexes = false)");
        if (hasIndexes) {
            same("CREATE INDEX ON c (p)", "0");
        }
        same("INSERT INTO c SELECT i, i, 'c' || i % 1199, i" + SERIES, "23505");
        same("INSERT INTO c SELECT i, i + 1, 'c' || i, i" + SERIES, "23503");
        // A long value has a stored guard also beside an index.
        String all = "INSERT INTO c SELECT i, i, repeat('c', CASE WHEN i < 5 THEN 1500 ELSE 1 END) || i, i" + SERIES;
        same(all, "1200");
        same("UPDATE c SET n = n + 3800", "23514");
        same("UPDATE c SET p = p + 1", "23503");
        same("DELETE FROM c WHERE id % 7 > 0", "1029");
        same(all + " ON CONFLICT DO NOTHING", "1029");
        same(all + " ON CONFLICT (code) DO UPDATE SET n = c.n + excluded.n", "1200");
        same("UPDATE c SET code = 'x' || id % 1199", "23505");
        same("UPDATE c SET code = 'x' || id, p = 1201 - p", "1200");
        same("INSERT INTO c VALUES (0, 1, 'x7', 0)", "23505");
        same("INSERT INTO c VALUES (0, 1, 'c7', 0)", "1");
        same("UPDATE c SET n = p.id FROM p WHERE p.id = c.p", "1201");
        same("UPDATE c SET id = id + 5000", "1201");
        same("UPDATE c SET id = id % 1200", "23505");
        same("DELETE FROM p WHERE id > 5", "23503");
        same("DELETE FROM p WHERE id < 1100", "1099");
    }

    @Test
    void aCopyNamesItsLastLineAndLeavesNothing() throws SQLException {
        create("");
        assertThat(copy("0,1,c1,0")).contains("23505", "line 1201", "c1");
        assertThat(copy("0,1,c0,none")).contains("line 1201", "none");
        assertThat(copy("1,1,c0,0")).contains("23505", "line 1201");
        assertThat(copy("0,7777,c0,0")).contains("23503", "line 1201", "7777");
        same("BEGIN", "0");
        same("INSERT INTO p VALUES (7777, NULL)", "1");
        assertThat(copy("0,7777,c0,0")).isEqualTo("1201");
        same("ROLLBACK", "0");
        same("BEGIN", "0");
        same("SET CONSTRAINTS ALL DEFERRED", "0");
        assertThat(copy("0,7777,c0,0")).isEqualTo("1201");
        same("COMMIT", "23503");
    }

    @Test
    void anEntryOfABatchFailsAlone() throws SQLException {
        create("");
        same("BEGIN", "0");
        String counts = both(connection -> {
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO c VALUES (?, ?, ?, 0)")) {
                for (int i = 1; i <= ROWS; i++) {
                    insert.setInt(1, i == 900 ? 1 : i);
                    insert.setInt(2, i == 700 ? 0 : i);
                    insert.setString(3, "c" + i % 1199);
                    insert.addBatch();
                }
                return insert.executeBatch().length;
            } catch (BatchUpdateException failure) {
                return IntStream.range(0, ROWS)
                        .filter(i -> failure.getUpdateCounts()[i] != 1)
                        .boxed()
                        .toList();
            }
        });
        assertThat(counts).isEqualTo("[699, 899, 1199]");
        same("COMMIT", "0");
    }

    private String copy(String lastLine) throws SQLException {
        String lines = IntStream.rangeClosed(1, ROWS)
                        .mapToObj(i -> i + "," + i + ",c" + i + ",0\n")
                        .collect(Collectors.joining())
                + lastLine;
        String outcome = both(connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement
                        .unwrap(PartitaStatement.class)
                        .copyIn("COPY c FROM STDIN (FORMAT csv)", new StringReader(lines));
            } catch (SQLException failure) {
                return failure.getSQLState() + " " + failure.getMessage();
            }
        });
        both(RowSetsTest::rows);
        return outcome;
    }

    private void same(String sql, String expected) throws SQLException {
        assertThat(both(connection -> update(connection, sql))).as(sql).isEqualTo(expected);
        both(RowSetsTest::rows);
    }

    private String both(Work work) throws SQLException {
        Object expected = work.on(whole);
        assertThat(work.on(drafted)).isEqualTo(expected);
        return expected.toString();
    }

    private static Object update(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        } catch (SQLIntegrityConstraintViolationException broken) {
            return broken.getSQLState();
        }
    }

    private static Set<String> rows(Connection connection) throws SQLException {
        Set<String> all = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT concat_ws(' ', id, up) FROM p UNION ALL SELECT concat_ws(' ', id, p, code, n) FROM c")) {
            while (rows.next()) {
                all.add(rows.getString(1));
            }
        }
        return all;
    }
}
