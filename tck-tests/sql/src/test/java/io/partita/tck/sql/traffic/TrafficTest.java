package io.partita.tck.sql.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.partita.jdbc.ConsumedUnits;
import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.golden.home.ServerHome;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What statements cost through a server, as {@code traffic.txt} has it. {@code -Dtraffic.record=true} writes the file
 * instead: review the difference before you keep it.
 */
@Tag("ci")
class TrafficTest {

    /** Ids and times in requests differ in length from run to run. */
    private static final double BYTES_MAY_DIFFER = 0.05;

    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE customers (id INT PRIMARY KEY, name VARCHAR(40), city VARCHAR(20))",
            "CREATE INDEX by_city ON customers (city)",
            "CREATE TABLE sales (customer INT, id INT, region VARCHAR(20), amount DECIMAL(10, 2), note VARCHAR(60), PRIMARY KEY (customer, id))",
            "INSERT INTO customers SELECT g, 'Customer ' || g, 'city-' || g % 20 FROM GENERATE_SERIES(1, 200) g",
            "INSERT INTO sales SELECT g % 200 + 1, g, 'region-' || g % 7, g * 37 % 1000 + 0.25, 'the note of sale ' || g FROM GENERATE_SERIES(1, 2000) g");

    private final ServerHome home = new ServerHome();

    private record Cost(long requests, long items, long bytes, String statement) {
        static Cost parse(String line) {
            String[] parts = line.strip().split(" +", 4);
            return new Cost(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]), parts[3]);
        }

        String line() {
            return String.format(Locale.ROOT, "%3d %5d %7d  %s", requests, items, bytes, statement);
        }
    }

    @AfterEach
    void stopTheServer() {
        home.close();
    }

    @Test
    void statementsCostWhatTheFileSays() throws IOException, SQLException {

        List<Cost> expected =
                TrafficFile.THROUGH_A_SERVER.lines().stream().map(Cost::parse).toList();

        List<Cost> found = measured(expected.stream().map(Cost::statement).toList());

        if (TrafficFile.isRecording()) {
            TrafficFile.THROUGH_A_SERVER.record(found.stream().map(Cost::line).toList());
            return;
        }
        assertThat(found).hasSizeGreaterThanOrEqualTo(30).zipSatisfy(expected, (cost, known) -> {
            assertThat(cost).usingRecursiveComparison().ignoringFields("bytes").isEqualTo(known);
            assertThat(cost.bytes()).as("bytes of " + cost.statement()).isCloseTo(known.bytes(), within((long)
                    (known.bytes() * BYTES_MAY_DIFFER)));
        });
    }

    private List<Cost> measured(List<String> statements) throws IOException, SQLException {
        List<Cost> costs = new ArrayList<>();
        try (CountingProxy proxy = new CountingProxy(URI.create(home.open().replace("jdbc:partita:", "http:")))) {
            String url = "jdbc:partita://127.0.0.1:" + proxy.port() + "?scanPolicy=allow&execution=driver";
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                for (String definition : SCHEMA) {
                    statement.execute(definition);
                }
            }
            // A new connection knows the sizes of the tables from the start.
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                for (String text : statements) {
                    // The first use of a table may read a sample.
                    execute(statement, text.startsWith("SELECT") ? text : "EXPLAIN " + text);
                    proxy.takeBytes();
                    execute(statement, text);
                    ConsumedUnits consumed =
                            statement.unwrap(PartitaStatement.class).consumed();
                    costs.add(new Cost(consumed.requests(), consumed.itemsRead(), proxy.takeBytes(), text));
                }
            }
        }
        return costs;
    }

    private static void execute(Statement statement, String text) throws SQLException {
        if (statement.execute(text)) {
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    rows.getObject(1);
                }
            }
        }
    }
}
