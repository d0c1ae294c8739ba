package io.partita.tck.sql.pgclients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Partita's own driver shows of a default, where PostgreSQL has no answer to compare. */
class DefaultsByEditionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1 | TEXT DEFAULT 'new' | 'new' | 01P60
        2 | TEXT DEFAULT 'new' | 'new' | 01P60
        2 | INT DEFAULT -1 | -1 |
        3 | TEXT DEFAULT 'new' | 'new'::text |
        3 | MAP DEFAULT {'a': [1, TRUE, NULL]} | '{"a": [1, true, null]}'::jsonb |
        3 | STRING SET DEFAULT <<'a'>> | '["a"]'::jsonb |
        3 | BINARY DEFAULT X'01' | '\\x01'::bytea |
        """)
    void aMissingCastGivesAWarning(int edition, String declaration, String shown, String warning) throws SQLException {
        try (Connection connection = connect(edition);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE notes (id INT PARTITION KEY, state " + declaration + ")");
            ResultSet row = statement.executeQuery("SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef");
            row.next();
            assertThat(row.getString(1)).isEqualTo(shown);
            assertThat(row.next()).isFalse();
            assertThat(
                            statement.getWarnings() == null
                                    ? null
                                    : statement.getWarnings().getSQLState())
                    .isEqualTo(warning);
        }
    }

    @Test
    void theDriverRefusesAStyleThatItWouldIgnore() throws SQLException {
        try (Connection connection = connect(3);
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("SET intervalstyle = iso_8601"))
                    .hasMessageContaining("only on PostgreSQL's port");
        }
    }

    private static Connection connect(int edition) throws SQLException {
        return DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql&edition=" + edition);
    }
}
