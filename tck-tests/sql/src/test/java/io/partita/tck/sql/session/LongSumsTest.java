package io.partita.tck.sql.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sum of many terms adds from the left as a short one does, wherever it stands. */
class LongSumsTest {
    private static final Pattern TERM = Pattern.compile("\\{(.*?)}");

    /** Runs a script in which each term in braces stands 1,000 times, and returns the first cell of its last result. */
    private static String answer(String dialect, String script) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?dialect=" + dialect);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE terms (id INT PRIMARY KEY, n INT, nothing INT)");
            statement.execute("INSERT INTO terms (id, n) VALUES (1, 2)");
            for (String text : script.split(";", -1)) {
                statement.execute(TERM.matcher(text).replaceAll(term -> (" " + term.group(1)).repeat(1_000)));
            }
            try (ResultSet rows = statement.getResultSet()) {
                assertThat(rows.next()).isTrue();
                return rows.getString(1);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT 0 {+ 3 - 1}                                                           | 2000
            SELECT n {- 2 * n} FROM terms                                                | -3998
            SELECT n {+ n} + nothing FROM terms                                          |
            SELECT id {+ id} - (n {+ 1}) FROM terms                                      | -1
            SELECT DATE '2024-01-01' {+ 1}                                               | 2026-09-27
            SELECT SUM(n {+ id}) {+ COUNT(*)} FROM terms GROUP BY id                     | 2002
            SELECT a.n FROM terms a JOIN terms b ON a.id {+ 2} = b.id {+ b.n}            | 2
            UPDATE terms SET n = n {+ 1} WHERE id = 1001 {- 1} RETURNING n               | 1002
            CREATE VIEW total AS SELECT 0 {+ n} AS s FROM terms; SELECT s FROM total     | 2000
            """)
    void bothDialectsAddIt(String script, String cell) throws SQLException {
        assertThat(answer("sql", script)).isEqualTo(cell);
        assertThat(answer("postgresql", script)).isEqualTo(cell);
    }

    @Test
    void eachStepHasTheArithmeticOfItsType() throws SQLException {
        assertThat(answer("postgresql", "SELECT 0::float8 {+ 0.1}")).isEqualTo("99.9999999999986");
        assertThatThrownBy(() -> answer("postgresql", "SELECT 2147483000 {+ 1} {- 1}"))
                .hasMessageContaining("range of INTEGER");
    }

    @Test
    void aCheckKeepsIt() {
        assertThatThrownBy(() -> answer(
                        "postgresql",
                        "ALTER TABLE terms ADD CONSTRAINT small CHECK (n" + " + n".repeat(300)
                                + " < 700); UPDATE terms SET n = 3"))
                .hasMessageContaining("small");
    }
}
