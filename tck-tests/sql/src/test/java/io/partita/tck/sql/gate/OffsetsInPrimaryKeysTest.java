package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application writes the times of its primary key with the offset of its zone. No store notes that at Amazon, or for an undeclared attribute. */
@Tag("ci")
class OffsetsInPrimaryKeysTest {
    private static final String WINTER = "TIMESTAMPTZ '2024-01-01T09:30:00Z'";
    private static final String SUMMER = "TIMESTAMPTZ '2024-07-01T09:30:00Z'";

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private final Clients clients = new Clients(amazon.url());

    @AfterEach
    void stop() throws IOException {
        clients.close();
        amazon.close();
    }

    private void load(String key, String ofWinter, String ofSummer) {
        clients.run("CREATE TABLE events (" + key + ")");
        try (Clients application =
                new Clients(amazon.url() + (amazon.url().contains("?") ? "&" : "?") + "dialect=partiql")) {
            application.run(
                    "INSERT INTO events VALUE {'device': 'a', 'at': '2024-01-01T10:30:00" + ofWinter + "', 'n': 1}",
                    "INSERT INTO events VALUE {'device': 'a', 'at': '2024-07-01T11:30:00" + ofSummer + "', 'n': 2}");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            device STRING PARTITION KEY, at TIMESTAMP SORT KEY
            device STRING PARTITION KEY, at TIMESTAMPTZ SORT KEY
            device STRING PARTITION KEY, at STRING SORT KEY
            at TIMESTAMPTZ PARTITION KEY
            """)
    void anEqualTimeFindsItsItem(String key) {
        load(key, "+01:00", "+02:00");
        String from = " FROM events WHERE device = 'a' AND ";

        assertThat(clients.sql("SELECT n" + from + "at = " + SUMMER)).isEqualTo("2");
        assertThat(clients.sql("SELECT n" + from + "at = " + WINTER)).isEqualTo("1");
        assertThat(clients.sql("SELECT n" + from + "at IN (" + WINTER + ", " + SUMMER + ") ORDER BY n"))
                .isEqualTo("1 2");
        assertThat(clients.sql("SELECT n FROM events WHERE (device = 'a' AND at = " + WINTER
                        + ") OR (device = 'b' AND at = " + SUMMER + ")"))
                .isEqualTo("1");
        assertThat(clients.sql("SELECT n FROM (VALUES ('a', " + SUMMER
                        + ")) v (d, t) JOIN events e ON e.device = v.d AND e.at = v.t"))
                .isEqualTo("2");
        clients.run(
                "UPDATE events SET n = 20 WHERE device = 'a' AND at = " + SUMMER, "DELETE" + from + "at = " + WINTER);
        assertThat(clients.sql("SELECT n, CAST(at AS VARCHAR) FROM events")).isEqualTo("20|2024-07-01T11:30:00+02:00");
    }

    @Test
    void oneTimeReadsOnlyTheHoursAroundIt() {
        load("device STRING PARTITION KEY, at TIMESTAMPTZ SORT KEY", "+01:00", "+02:00");

        assertThat(clients.sql("EXPLAIN SELECT n FROM events WHERE device = 'a' AND at = " + SUMMER))
                .contains("KeyQuery events (device = 'a', at = ");
    }

    @Test
    void keysWithoutOffsetsAreLookedUp() {
        load("device STRING PARTITION KEY, at TIMESTAMPTZ SORT KEY", "Z", "Z");

        assertThat(clients.sql("EXPLAIN SELECT n FROM events WHERE device = 'a' AND at = " + SUMMER))
                .contains("Lookup");
    }
}
