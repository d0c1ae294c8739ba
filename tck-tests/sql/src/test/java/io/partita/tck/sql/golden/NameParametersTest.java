package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write refuses a likely typo in a parameter that names a member. */
class NameParametersTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            sql        | p ->> ? IS NULL                       | %s
            postgresql | p ->> ? IS NULL                       | %s
            sql        | p[?] IS NULL                          | %s
            sql        | p ->> (TRIM(?)) IS NULL               | %s
            sql        | NOT JSONB_EXISTS(p, ?)                | %s
            postgresql | p #>> ? IS NULL                       | {%s}
            sql        | JSON_VALUE(p, ?) IS NULL              | $.%s
            sql        | JSONB_EXTRACT_PATH(p, 'in', ?) IS NULL | %s
            """)
    void aMisspeltKeyDeletesNothing(String dialect, String condition, String form) throws SQLException {
        try (Session session = new Session(false)) {
            session.run("CREATE TABLE people (id STRING PARTITION KEY)");
            session.run("INSERT INTO people VALUE {'id': 'a', 'p': {'optOut': true, 'in': {'optOut': 1}}}");
            session.run("INSERT INTO people VALUE {'id': 'b', 'p': {'in': {}}}");
            try (PreparedStatement delete = session.database()
                    .connection(Map.of("dialect", dialect))
                    .prepareStatement("DELETE FROM people WHERE " + condition)) {
                delete.setString(1, form.replace("%s", "optout"));
                assertThatThrownBy(delete::executeUpdate).hasMessageContaining("did you mean \"optOut\"");
                delete.addBatch();
                assertThatThrownBy(delete::executeBatch).hasMessageContaining("did you mean \"optOut\"");

                delete.setString(1, form.replace("%s", "optOut"));
                assertThat(delete.executeUpdate()).isEqualTo(1);
            }
        }
    }
}
