package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SQL has written the times in the key of a document table, and most of them have a fraction of the same length. */
class OwnSpellingsTest {
    @ParameterizedTest
    @CsvSource({
        "TIMESTAMP, .5, ''",
        "TIMESTAMP, .25, .5",
        "TIMESTAMP, .123, ''",
        "TIMESTAMP, .123456, .12",
        "TIMESTAMPTZ, .123456Z, Z",
        "TIMESTAMPTZ, .123456789Z, .1234Z"
    })
    void theOtherTimesStayOneKey(String type, String usual, String rare) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?scanPolicy=allow");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE events (dev STRING PARTITION KEY, at " + type + " SORT KEY)");
            statement.execute(
                    "INSERT INTO events (dev, at) VALUES ('a', '%1$s%2$s'), ('b', '%1$s%2$s'), ('c', '%1$s%3$s')"
                            .formatted("2024-05-01 10:00:00", usual, rare));
            statement.execute("ANALYZE events");

            assertThat(statement.executeUpdate(
                            "INSERT INTO events (dev, at) SELECT dev, at FROM events ON CONFLICT DO NOTHING"))
                    .isZero();
            assertThat(statement.executeUpdate("INSERT INTO events (dev, at) VALUES ('c', '2024-05-01 10:00:00" + rare
                            + "') ON CONFLICT DO NOTHING"))
                    .isZero();
        }
    }
}
