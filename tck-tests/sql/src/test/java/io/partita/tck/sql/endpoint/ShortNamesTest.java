package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server takes names of one letter from the driver in every request, as the embedded engine does. */
class ShortNamesTest {
    private final ServerHome server = new ServerHome();
    private Connection connection;

    @BeforeEach
    void fill() throws SQLException {
        connection = DriverManager.getConnection(server.open());
        run("CREATE TABLE t (id INT PRIMARY KEY, n INT, GLOBAL INDEX i (n)) WITH (stream = 'keys', pitr = 1)");
        run("INSERT INTO t VALUES (1, 1), (2, 2)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        server.close();
    }

    private List<String> run(String sql) throws SQLException {
        return DoctoredDatabase.run(connection, sql);
    }

    @Test
    void inStatementsOfSeveralRows() throws SQLException {
        run("INSERT INTO t SELECT g, g FROM generate_series(3, 300) AS s(g)");
        run("UPDATE t SET n = 6");
        run("DELETE FROM t WHERE id > 2");

        assertThat(run("SELECT id FROM t WHERE n = 6")).containsExactlyInAnyOrder("1", "2");
        assertThat(run("SELECT n FROM t WHERE id IN (1, 2)")).containsExactly("6", "6");
    }

    @Test
    void inTransactions() throws SQLException {
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(run("SELECT n FROM t WHERE id IN (1, 2) FOR UPDATE")).hasSize(2);
        run("UPDATE t SET n = (SELECT SUM(n) FROM t)");
        connection.commit();

        assertThat(run("SELECT n FROM t WHERE id IN (1, 2)")).containsExactly("3", "3");
        connection.commit();
    }

    @Test
    void inConstraintsAndChangesOfTables() throws SQLException {
        run("CREATE TABLE u (id INT PRIMARY KEY, n INT UNIQUE REFERENCES t ON DELETE CASCADE)");
        run("INSERT INTO u VALUES (1, 1), (2, 2)");
        run("ALTER TABLE u RENAME TO v");
        run("ALTER TABLE v ALTER COLUMN id TYPE TEXT");
        run("ALTER TABLE v SET (read_units = 50, write_units = 50)");
        run("DELETE FROM t WHERE id = 1");

        assertThat(run("SELECT * FROM v")).containsExactly("2|2");
        assertThat(run("SHOW CAPACITY v")).isNotEmpty();
        run("TRUNCATE v");
        run("DROP TABLE v");
    }

    @Test
    void inBackupsAndStreams() throws SQLException {
        run("BACKUP TABLE t AS 'b'");
        run("RESTORE TABLE t AS r FROM BACKUP 'b'");
        run("RESTORE TABLE t AS p");

        assertThat(run("SELECT * FROM r UNION ALL SELECT * FROM p")).hasSize(4);
        assertThat(run("SELECT * FROM CHANGES(t)")).hasSize(2);
    }
}
