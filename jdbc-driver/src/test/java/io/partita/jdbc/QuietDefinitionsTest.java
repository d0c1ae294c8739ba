package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A migration warns only where Partita does less than it says. */
class QuietDefinitionsTest {
    private static final String SCRIPT = """
            CREATE SCHEMA IF NOT EXISTS public
            DROP TRIGGER IF EXISTS audit ON t
            DROP TABLE IF EXISTS t
            CREATE TABLE t (id INT NOT NULL, name VARCHAR(9), boss INT)
            INSERT INTO t SELECT g, 'n' || g, 1 FROM GENERATE_SERIES(1, 150) g
            ALTER TABLE t ADD PRIMARY KEY (id)
            ALTER TABLE t ADD fee INT DEFAULT 1, ADD FOREIGN KEY (boss) REFERENCES t
            UPDATE t SET fee = 2
            CREATE UNIQUE INDEX i ON t (name)
            CREATE VIEW v AS SELECT id, name FROM t
            ALTER TABLE t RENAME name TO title
            ALTER TABLE t RENAME TO u
            ALTER TABLE u ALTER fee TYPE BIGINT
            CREATE TABLE c AS SELECT * FROM u
            ALTER TABLE c DROP fee
            TRUNCATE c
            DROP TABLE u CASCADE""";

    @ParameterizedTest
    @CsvSource({"dialect=sql, true", "dialect=sql, false", "dialect=postgresql, false"})
    void aMigrationGivesNoWarning(String properties, boolean autoCommit) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?" + properties);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(autoCommit);
            for (String sql : SCRIPT.lines().toList()) {
                statement.execute(sql);
                assertThat((Throwable) statement.getWarnings()).as(sql).isNull();
            }
            statement.execute("REVOKE ALL ON c FROM ann");
            assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P16");
        }
    }
}
