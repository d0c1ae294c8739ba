package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client that sends its parameters as text without a type gets PostgreSQL's rows. */
@Tag("postgresql")
class UntypedParametersTest {
    private static final List<List<String>> CASES = List.of(
            List.of("CREATE TABLE k (id INT PRIMARY KEY, n INT, tags TEXT[], day DATE)"),
            List.of("INSERT INTO k VALUES (1, 0, '{a}', '2027-01-01'), (2, 0, '{b}', '2027-01-02')"),
            List.of(
                    "UPDATE k SET n = v.x FROM (VALUES (?::int, ?::int), (?, ?)) v (id, x) WHERE k.id = v.id",
                    "1",
                    "10",
                    "2",
                    "9"),
            List.of("SELECT n FROM k ORDER BY id"),
            List.of("SELECT n FROM k UNION SELECT ? ORDER BY 1", "010"),
            List.of("SELECT day FROM k UNION SELECT ? ORDER BY 1", "2027-1-2"),
            List.of("SELECT 10 / NULLIF(?, 0)", "0"),
            List.of("SELECT 10 / NULLIF(?, 0)", "4"),
            List.of("SELECT array_to_string(tags || ?, '+') FROM k ORDER BY id", "{x,y}"),
            List.of("SELECT array_to_string(? || tags, '+') FROM k ORDER BY id", "{}"));

    @Test
    void theyTakeTheTypesOfTheirNeighbours() throws IOException, SQLException {
        try (PostgreSqlServer server = PostgreSqlServer.start();
                Connection judge = server.connect("stringtype=unspecified");
                Connection ours = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql")) {
            for (List<String> each : CASES) {
                assertThat(rows(ours, each)).as("%s", each).isEqualTo(rows(judge, each));
            }
            assertThat(rows(ours, List.of("SELECT array_to_string(tags || ?, '+') FROM k WHERE id = 1", "x")))
                    .containsExactly("a+x");
        }
    }

    private static List<String> rows(Connection connection, List<String> textAndValues) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(textAndValues.getFirst())) {
            for (int place = 1; place < textAndValues.size(); place++) {
                statement.setString(place, textAndValues.get(place));
            }
            ResultSet result = statement.execute() ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                rows.add(result.getString(1));
            }
        }
        return rows;
    }

    @Test
    void theDialectSqlChecksARegclassAndKeepsTheInstantOfADocument() throws SQLException {
        try (Connection ours = DriverManager.getConnection("jdbc:partita:mem:?timeZone=Europe/Berlin")) {
            assertThatThrownBy(() -> rows(ours, List.of("SELECT 'absent'::regclass")))
                    .hasMessageContaining("absent");
            rows(ours, List.of("CREATE TABLE d (id INT PARTITION KEY, at TIMESTAMPTZ)"));
            rows(ours, List.of("INSERT INTO d VALUES (1, TIMESTAMPTZ '2027-01-01 12:00:00+00')"));
            rows(
                    ours,
                    List.of("DO $$ DECLARE r RECORD; BEGIN SELECT at INTO r FROM d WHERE id = 1; INSERT INTO d VALUES"
                            + " (2, r.at); END $$"));
            assertThat(rows(ours, List.of("SELECT COUNT(DISTINCT at) FROM d"))).containsExactly("1");
            assertThat(rows(ours, List.of("SELECT COUNT(d) FROM d"))).containsExactly("2");
        }
    }
}
