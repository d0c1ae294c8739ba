package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which statements read through the cache. A connection without it writes around it. */
class CachedConnectionTest {
    private final String url = "jdbc:partita:mem:cached-" + UUID.randomUUID();
    private Connection plain;
    private Connection cached;

    @BeforeEach
    void open() throws SQLException {
        plain = DriverManager.getConnection(url);
        cached = DriverManager.getConnection(url + "?cache=true");
        run(plain, "CREATE TABLE t (a INT, b INT, n INT, PRIMARY KEY (a, b))");
        run(plain, "INSERT INTO t VALUES (1, 1, 10)");
        run(cached, "SELECT n FROM t WHERE a = 1 AND b = 1");
        run(cached, "SELECT n FROM t WHERE a = 1");
        run(plain, "UPDATE t SET n = 20 WHERE a = 1 AND b = 1");
    }

    @AfterEach
    void close() throws SQLException {
        cached.close();
        plain.close();
    }

    private static String run(Connection connection, String sql) throws SQLException {
        StringJoiner values = new StringJoiner("\n");
        try (Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values.toString();
    }

    @Test
    void connectionsShareItAndExplainShowsTheHits() throws SQLException {
        try (Connection other = DriverManager.getConnection(url + "?cache=true")) {
            assertThat(run(other, "SELECT n FROM t WHERE a = 1")).isEqualTo("10");
            assertThat(run(other, "EXPLAIN ANALYZE SELECT n FROM t WHERE a = 1 AND b = 1"))
                    .contains("0 read units", "1 cache hit", "0.5 read units saved");
        }
    }

    @Test
    void aQueryOfAnIndexIsCachedToo() throws SQLException {
        run(cached, "CREATE INDEX by_n ON t (n)");
        assertThat(run(cached, "SELECT b FROM t WHERE n = 20")).isEqualTo("1");
        run(plain, "INSERT INTO t VALUES (2, 2, 20)");
        assertThat(run(cached, "SELECT b FROM t WHERE n = 20")).isEqualTo("1");
        assertThat(run(cached, "SELECT /*+ CONSISTENT */ b FROM t WHERE n = 20"))
                .hasLineCount(2);
    }

    @Test
    void strongReadsAndTransactionsPassBy() throws SQLException {
        assertThat(run(cached, "SELECT /*+ CONSISTENT */ n FROM t WHERE a = 1")).isEqualTo("20");
        cached.setAutoCommit(false);
        assertThat(run(cached, "SELECT n FROM t WHERE a = 1 AND b = 1")).isEqualTo("20");
    }

    @Test
    void aWriteReadsTheStoreAndInvalidatesTheQueries() throws SQLException {
        run(cached, "INSERT INTO t SELECT a, 2, n + 1 FROM t WHERE a = 1");
        assertThat(run(cached, "SELECT n FROM t WHERE a = 1")).isEqualTo("20\n21");
    }

    @Test
    void itsBoundsNeedIt() {
        assertThatThrownBy(() ->
                        DriverManager.getConnection(url + "?cacheBytes=1000").close())
                .hasMessageContaining("need cache=true");
    }
}
