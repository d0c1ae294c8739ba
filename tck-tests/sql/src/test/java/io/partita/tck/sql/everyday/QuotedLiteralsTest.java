package io.partita.tck.sql.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.preservation.Answers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quoted literal takes the type of the JSON or the bytes beside it. The answers are those of PostgreSQL. */
final class QuotedLiteralsTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            object ; jsonb_typeof((ARRAY[j, '{"a": 1}'])[2])
            object ; jsonb_typeof(LAG(j, 1, '{}') OVER ())
            2      ; (SELECT COUNT(x) FROM (VALUES ('1'::jsonb), ('null')) v (x))
            2      ; (SELECT COUNT(x) FROM (SELECT j x FROM t UNION ALL SELECT 'null') v)
            1      ; COALESCE(NULL::jsonb, '{"a": 1}') ->> 'a'
            2      ; (CASE WHEN id = 0 THEN NULL::jsonb ELSE '{"a": 2}' END) ->> 'a'
            1      ; LENGTH(COALESCE(b, '\\x00'))
            4142   ; encode(COALESCE(b, '\\x41') || '\\x42', 'hex')
            1      ; LENGTH(LAG(b, 1, '\\x00') OVER ())
            3      ; (SELECT SUM(LENGTH(x)) FROM (VALUES ('\\x01'::bytea), ('\\x0203')) v (x))
            """)
    void itTakesTheirType(String expected, String expression) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql")) {
            Answers.run(
                    connection,
                    "CREATE TABLE t (id INT PRIMARY KEY, j JSONB, b BYTEA)",
                    "INSERT INTO t VALUES (1, '1', NULL)");
            assertThat(Answers.run(connection, "SELECT " + expression + " FROM t"))
                    .isEqualTo(expected);
        }
    }
}
