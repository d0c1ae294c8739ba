package io.partita.tck.sql.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaStatement;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of statements that outgrow a transaction, in a session of a server. */
final class BulkWorkTest {
    private static final int ROWS = 6_000;

    /** Records of the draft, the catalog, sizes and stamps. */
    private static final int OTHER_KEYS = ROWS / 10;

    private final CountedServer server = new CountedServer();
    private final Connection session =
            server.connect("execution=server&silenceTimeout=60&scanPolicy=allow&maxIntermediateBytes=2000000");
    private final Statement statement = session.createStatement();

    BulkWorkTest() throws IOException, SQLException {}

    @AfterEach
    void close() throws SQLException {
        try (server;
                session) {
            statement.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLoadWritesEachRowAndEntryOnceAndOtherWritesTwice(boolean autoCommit) throws SQLException {
        statement.execute("CREATE TABLE buyers (id INT PRIMARY KEY)");
        statement.execute("INSERT INTO buyers SELECT n FROM generate_series(0, 9) g (n)");
        statement.execute(
                "CREATE TABLE orders (id INT PRIMARY KEY, buyer INT REFERENCES buyers, n INT, code TEXT UNIQUE)");
        statement.execute("CREATE INDEX ON orders (buyer)");
        statement.execute("CREATE TABLE plain (id INT PRIMARY KEY, code TEXT)");
        session.setAutoCommit(autoCommit);
        server.takeCounts();

        // An order is a row and two entries, which also stand for its guard and its link.
        copy(0);
        expect("COPY into an empty table", 3 * ROWS, 1);
        run("CREATE TABLE copied AS SELECT * FROM orders", ROWS, 1);
        run("INSERT INTO plain SELECT id, code FROM orders", ROWS, 1);
        run("UPDATE orders SET n = n + 1", 3 * ROWS, 2);
        copy(ROWS);
        expect("COPY beside rows", 3 * ROWS, 2);
        run("DELETE FROM orders WHERE id % 2 = 0", 3 * ROWS, 2);
    }

    @Test
    void aServerSendsItselfNoRowsAsRequests() throws SQLException {
        statement.execute(
                "CREATE TABLE t (id INT PRIMARY KEY, up INT) WITH (stream = 'new_and_old', unique_indexes = false)");
        statement.execute("INSERT INTO t SELECT n, n FROM generate_series(1, 3000) g (n)");
        statement.execute("ALTER TABLE t ADD UNIQUE (up), ADD FOREIGN KEY (up) REFERENCES t");
        statement.execute("CREATE TABLE copied AS SELECT * FROM t");
        statement.execute("TRUNCATE t");

        assertThat(server.requested())
                .contains("CreateTable")
                .doesNotContain("WriteItems", "BatchWriteItem", "CommitItems");
    }

    private void copy(int first) throws SQLException {
        String lines = IntStream.range(first, first + ROWS)
                .mapToObj(id -> id + "," + id % 10 + ",0,c" + Integer.reverse(id) + "\n")
                .collect(Collectors.joining());
        assertThat(statement
                        .unwrap(PartitaStatement.class)
                        .copyIn("COPY orders FROM STDIN (FORMAT csv)", new StringReader(lines)))
                .isEqualTo(ROWS);
    }

    private void run(String sql, int keys, int times) throws SQLException {
        statement.execute(sql);
        expect(sql, keys, times);
    }

    private void expect(String work, int keys, int times) throws SQLException {
        if (!session.getAutoCommit()) {
            session.commit();
        }
        Map<Effort, Integer> counts = server.takeCounts();
        assertThat(counts.get(Effort.KEYS)).as(work).isBetween(keys, times * keys + OTHER_KEYS);
        assertThat(counts.get(Effort.SYNCS)).as(work).isLessThan(40);
    }
}
