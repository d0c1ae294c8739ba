package io.partita.tck.sql.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.preservation.Answers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that pass through their text, or stand beside a CHAR(n), give the answers of PostgreSQL. */
final class PrintedValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        "a",null,{"b": 1},* ; array_to_string(ARRAY['"a"'::jsonb, 'null', '{"b":1}', NULL], ',', '*')
        [1, 2]              ; array_to_string(ARRAY['[1,2]'::jsonb], ',')
        \\x01,\\x6162       ; array_to_string(ARRAY['\\x01'::bytea, 'ab'], ',')
        2024-01-01 10:00:00 ; array_to_string(ARRAY[TIMESTAMP '2024-01-01 10:00'], ',')
        1.5,1e+20           ; array_to_string(ARRAY[1.5::float8, 1e20], ',')
        1.50,2.00           ; array_to_string(ARRAY[[1.5], [2]]::numeric(4, 2)[], ',')
        "\\\\x6e756c6c"     ; to_jsonb(b)::text
        ["\\\\x6e756c6c"]   ; to_jsonb(ARRAY[b])::text
        ["\\\\x6e756c6c"]   ; (SELECT jsonb_agg(b) FROM t)::text
        string              ; jsonb_typeof(to_jsonb(t) -> 'b')
        1                   ; (SELECT COUNT(*) FROM (SELECT c FROM t INTERSECT SELECT 'x  ') s)
        0                   ; (SELECT COUNT(*) FROM (SELECT 'x  ' EXCEPT SELECT c FROM t) s)
        1                   ; (SELECT COUNT(*) FROM (SELECT c FROM t UNION SELECT 'x  '::text) s)
        2                   ; (SELECT COUNT(*) FROM (SELECT 'x  '::text UNION SELECT c FROM t) s)
        1                   ; (SELECT COUNT(DISTINCT v) FROM (VALUES (''::char(4)), ('')) s (v))
        ffffffffffffffff    ; to_hex(-id::bigint)
        ffffffff            ; to_hex(-id)
        1997-02-10 17:32:01 ; '1997/02/10 17:32:01-0800'::timestamp::text
        1997-02-10          ; '1997/2/10 17:32-08'::date::text
        2024-01-01 09:00:00 ; '2024-1-1 9:00 +2'::timestamp::text
        x|                  ; COALESCE(NULL::char(4), 'x  ') || '|'
        |                   ; COALESCE(''::char(4), 'x') || '|'
        """)
    void itGivesWhatPostgresqlGives(String expected, String expression) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql")) {
            Answers.run(
                    connection,
                    "CREATE TABLE t (id INT PRIMARY KEY, c CHAR(4), b BYTEA)",
                    "INSERT INTO t VALUES (1, 'x', 'null')");
            assertThat(Answers.run(connection, "SELECT " + expression + " FROM t"))
                    .isEqualTo(expected);
        }
    }
}
