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
class ShownDefaultsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        INT DEFAULT -1 | '-1'::integer
        TEXT DEFAULT 'new' | 'new'::text
        MAP DEFAULT {'a': [1, TRUE, NULL]} | '{"a": [1, true, null]}'::jsonb
        STRING SET DEFAULT <<'a'>> | '["a"]'::jsonb
        BINARY DEFAULT X'01' | '\\x01'::bytea
        """)
    void aDefaultIsShownWithItsCast(String declaration, String shown) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE notes (id INT PARTITION KEY, state " + declaration + ")");
            ResultSet row = statement.executeQuery("SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef");
            row.next();
            assertThat(row.getString(1)).isEqualTo(shown);
            assertThat(row.next()).isFalse();
            assertThat((Throwable) statement.getWarnings()).isNull();
        }
    }

    @Test
    void theDriverRefusesAStyleThatItWouldIgnore() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("SET intervalstyle = iso_8601"))
                    .hasMessageContaining("only on PostgreSQL's port");
        }
    }

    private static Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql");
    }
}
