package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;
import static io.partita.examples.patterns.PatternsPage.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class StreamAggregateTest {
    @Test
    void costsWhatTheManualSays() throws IOException, SQLException {
        assertShows(StreamAggregate.run());
    }

    @Test
    void totalsAreExactAfterARestart(@TempDir Path directory) throws SQLException {
        String url = "jdbc:partita:file:" + directory;
        try (Connection connection = DriverManager.getConnection(url)) {
            StreamAggregate.create(connection);
            execute(
                    connection,
                    "INSERT INTO sales (id, shop, amount) VALUES (1, 'north', 1), (2, 'north', 20),"
                            + " (3, 'south', 300), (4, 'south', 4000)");
            execute(connection, "UPDATE sales SET shop = 'south' WHERE id = 2");
            connection.setAutoCommit(false);
            assertThat(StreamAggregate.count(connection, 2)).isEqualTo(2);
            connection.commit();
            // The consumer stops in the middle of its next batch, and the database closes.
            assertThat(StreamAggregate.count(connection, 2)).isEqualTo(2);
        }
        try (Connection connection = DriverManager.getConnection(url)) {
            execute(connection, "DELETE FROM sales WHERE id = 3");
            execute(connection, "UPDATE sales SET amount = 5 WHERE id = 1");
            connection.setAutoCommit(false);
            assertThat(StreamAggregate.count(connection, 100)).isEqualTo(5);
            connection.commit();
            assertThat(StreamAggregate.count(connection, 100)).isZero();
            assertThat(execute(connection, "SELECT shop, amount FROM totals ORDER BY shop"))
                    .containsExactly("north, 5", "south, 4020")
                    .isEqualTo(execute(connection, "SELECT shop, SUM(amount) FROM sales GROUP BY shop ORDER BY shop"));
        }
    }
}
