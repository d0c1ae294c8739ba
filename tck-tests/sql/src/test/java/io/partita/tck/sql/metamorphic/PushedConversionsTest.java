package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.reference.Rows;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A condition that converts its operands finds the same rows in the store as in the planner. */
@Tag("extended")
class PushedConversionsTest {
    private static final List<String> VALUES = List.of(
            "0",
            "1",
            "10",
            "'1'",
            "'9'",
            "'10.0'",
            "'false'",
            "'abc'",
            "'[1]'",
            "TRUE",
            "FALSE",
            "NULL",
            "1714555800",
            "1714555800000",
            "'2024-05-01T09:30:00Z'");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x = A",
                "x < A",
                "A <= x",
                "x IN (A, B)",
                "x BETWEEN A AND B",
                "x >= A AND x < B",
                "x = A AND x <> B",
                "x IS DISTINCT FROM A",
                "x OR x = A"
            })
    void theStoreAgreesWithThePlanner(String template) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE items (id NUMBER PARTITION KEY)");
            List<String> stored = Stream.concat(VALUES.stream(), Stream.of("[1]", "<<1>>", "MISSING"))
                    .toList();
            for (int i = 0; i < stored.size(); i++) {
                statement.execute("INSERT INTO items VALUE {'id': " + i + ", 'x': " + stored.get(i) + "}");
            }
            compareAll(connection, template);
            statement.execute("ALTER TABLE items ADD COLUMN x BOOLEAN");
            compareAll(connection, template);
        }
    }

    private static void compareAll(Connection connection, String template) throws SQLException {
        for (String first : VALUES) {
            for (String second : template.matches(".* B\\)?") ? VALUES : List.of("")) {
                String condition = template.replaceAll("\\bA\\b", first).replaceAll("\\bB\\b", second);
                for (String each : List.of(condition, "NOT (" + condition + ")")) {
                    assertThat(ids(connection, each))
                            .as(each)
                            .isEqualTo(ids(connection, "CASE WHEN " + each + " THEN 1 END = 1"));
                }
            }
        }
    }

    /** The rows, or the refusal of text that is no value of the declared type. */
    private static Object ids(Connection connection, String condition) throws SQLException {
        try {
            return Rows.of(connection, "SELECT id FROM items WHERE " + condition, false)
                    .sorted();
        } catch (SQLException failure) {
            if (!failure.getMessage().contains("x is a boolean")) {
                throw failure;
            }
            return failure.getSQLState();
        }
    }
}
