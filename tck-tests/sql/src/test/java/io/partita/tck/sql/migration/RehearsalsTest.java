package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.preservation.Answers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In edition 1, a definition that fails must not commit the writes before it. */
class RehearsalsTest {
    private static Connection afterWrites() throws SQLException {
        Connection connection =
                DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql&maxIntermediateBytes=200000");
        run(
                connection,
                "CREATE SEQUENCE s MAXVALUE 2",
                "CREATE DOMAIN amount AS INT",
                "CREATE TABLE p (id INT PRIMARY KEY, code TEXT UNIQUE)",
                "CREATE TABLE t (id INT PRIMARY KEY, n INT, up INT, code TEXT, a amount)",
                "CREATE VIEW v AS SELECT id FROM p",
                "INSERT INTO p VALUES (1, 'a'), (7, 'gone')",
                "INSERT INTO t VALUES (1, 7, NULL, 'a', 1), (2, 1, 9, 'a', 1)",
                "BEGIN",
                "DELETE FROM t WHERE id = 2",
                "DELETE FROM p WHERE id = 7",
                "INSERT INTO p VALUES (3, 'A')",
                "INSERT INTO t VALUES (3, 7, 1, 'A', 0), (4, NULL, 3, NULL, 2)");
        return connection;
    }

    private static void run(Connection connection, String... statements) {
        for (String statement : statements) {
            assertThat(Answers.attempt(connection, statement)).as(statement).doesNotStartWith("!");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "23505 CREATE UNIQUE INDEX ON t (n)",
                "23505 CREATE UNIQUE INDEX ON t (lower(code))",
                "23505 ALTER TABLE t ADD x INT DEFAULT 1 UNIQUE",
                "23505 ALTER TABLE t ALTER id TYPE INT USING id % 2",
                "23505 ALTER TABLE p ALTER code TYPE TEXT USING lower(code)",
                "23503 ALTER TABLE t ADD FOREIGN KEY (n) REFERENCES p",
                "23503 ALTER TABLE t ADD FOREIGN KEY (n) REFERENCES t",
                "23503 ALTER TABLE t ADD UNIQUE (a), ADD FOREIGN KEY (up) REFERENCES t (a)",
                "23502 ALTER TABLE t ALTER n SET NOT NULL",
                "23514 ALTER TABLE t ADD CHECK (id < 4)",
                "23514 ALTER TABLE t ADD x SERIAL CHECK (x < 3)",
                "23514 ALTER DOMAIN amount ADD CHECK (VALUE > 0)",
                "22012 CREATE INDEX ON t ((1 / a))",
                "22012 CREATE TABLE u AS SELECT 1 / a AS x FROM t",
                "22001 CREATE TABLE u AS SELECT repeat('x', id * 110000) AS x FROM t",
                "2200H ALTER TABLE t ADD x INT DEFAULT nextval('s')",
                "42P07 CREATE TABLE p (id INT)",
                "42P07 ALTER TABLE t RENAME TO p",
                "42P07 CREATE SEQUENCE s",
                "42P07 CREATE VIEW v AS SELECT 1 AS x"
            })
    void aFailureCommitsNothing(String line) throws SQLException {
        try (Connection connection = afterWrites()) {
            assertThat(Answers.attempt(connection, line.substring(6))).startsWith("!" + line.substring(0, 5));
            run(connection, "ROLLBACK");
            assertThat(Answers.attempt(connection, "SELECT id FROM t ORDER BY id"))
                    .isEqualTo("1 2");
            assertThat(Answers.attempt(connection, "SELECT nextval('s')")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE UNIQUE INDEX ON t (code)",
                "CREATE UNIQUE INDEX ON t (n) WHERE id > 1",
                "ALTER TABLE t ADD FOREIGN KEY (up) REFERENCES p",
                "ALTER TABLE t ADD FOREIGN KEY (code) REFERENCES p (code)",
                "ALTER TABLE t ADD FOREIGN KEY (up) REFERENCES t",
                "ALTER TABLE t ADD FOREIGN KEY (n) REFERENCES p NOT VALID",
                "ALTER TABLE t ADD x SERIAL UNIQUE CHECK (x < 4)",
                "ALTER TABLE t DROP PRIMARY KEY",
                "ALTER TABLE t ALTER id TYPE TEXT",
                "ALTER SEQUENCE s RENAME TO r",
                "DROP SEQUENCE s",
                "DROP VIEW v",
                "CREATE VIEW w AS SELECT id FROM t",
                "CREATE TABLE IF NOT EXISTS p (id INT)"
            })
    void aDefinitionThatTheWritesAllowHappensOnce(String definition) throws SQLException {
        try (Connection connection = afterWrites()) {
            run(connection, definition, "ROLLBACK");
            assertThat(Answers.attempt(connection, "SELECT id FROM t ORDER BY id"))
                    .isEqualTo("1 3 4");
        }
    }

    @Test
    void findsADuplicateAmongMoreKeysThanItsMemoryTakes() throws SQLException {
        try (Connection connection = afterWrites()) {
            run(
                    connection,
                    "ROLLBACK",
                    "INSERT INTO t (id, n) SELECT i, i FROM generate_series(10, 3000) AS i",
                    "BEGIN",
                    "INSERT INTO t (id, n) VALUES (5, 2999)");
            assertThat(Answers.attempt(connection, "CREATE UNIQUE INDEX ON t (n)"))
                    .startsWith("!23505")
                    .contains("2999");
            run(connection, "ROLLBACK", "CREATE UNIQUE INDEX ON t (n)");
        }
    }
}
