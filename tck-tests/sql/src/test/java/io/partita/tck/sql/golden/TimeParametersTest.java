package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A parameter that is bound as a time is compared as a literal of its type is. */
class TimeParametersTest {
    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void besideInstantsThatAnApplicationStored(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            session.run("CREATE TABLE events (pk STRING PARTITION KEY, sk STRING SORT KEY)");
            for (String time : List.of("'2024-05-01T09:30:00Z'", "'2024-05-01T09:30:00.000Z'")) {
                session.run(
                        "INSERT INTO events (pk, sk, made, ttl) VALUES ('a', " + time + ", " + time + ", 1714555800)");
            }
            Connection tokyo = session.database().connection(Map.of("timeZone", "Asia/Tokyo"));
            for (String column : List.of("sk", "made", "ttl")) {
                try (PreparedStatement update =
                        tokyo.prepareStatement("UPDATE events SET seen = 1 WHERE pk = 'a' AND " + column + " <= ?")) {
                    assertThat(count(update, LocalDateTime.parse("2024-05-01T12:00")))
                            .as(column)
                            .isZero();
                    assertThat(count(update, Timestamp.from(Instant.parse("2024-05-01T09:29:59Z"))))
                            .as(column)
                            .isZero();
                    assertThat(count(update, Instant.parse("2024-05-01T09:30:00Z")))
                            .as(column)
                            .isEqualTo(2);
                    assertThat(count(update, LocalDate.parse("2024-05-02")))
                            .as(column)
                            .isEqualTo(2);
                    assertThat(count(update, "9999999999")).as(column).isEqualTo(2);
                }
            }
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void textIsATimeWhereAQuotedLiteralWouldBeOne(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            session.run("CREATE TABLE events (pk STRING PARTITION KEY, sk STRING SORT KEY)");
            session.run(
                    "INSERT INTO events VALUE {'pk': 'a', 'sk': '2024-05-01T07:00:00Z', 'made': '2024-05-01T12:00:00+05:00', 'due': 1714546800}");
            session.run(
                    "INSERT INTO events VALUE {'pk': 'a', 'sk': '2024-05-01T08:00:00Z', 'made': '2024-05-01T08:00:00Z', 'due': 1714550400}");
            Connection connection = session.database().connection(Map.of("timeZone", "UTC"));
            for (String test : List.of(
                    "sk < ?",
                    "made < ?",
                    "due < ?",
                    "made < COALESCE(?, '2000-01-01T00:00:00Z')",
                    "made BETWEEN '2024-05-01T06:00:00Z' AND ?")) {
                try (PreparedStatement update =
                        connection.prepareStatement("UPDATE events SET seen = 1 WHERE pk = 'a' AND " + test)) {
                    List<String> times = List.of(
                            "2024-05-01 07:30:00",
                            "2024-05-01T07:30:00Z",
                            "2024-05-01T10:30:00+02:00",
                            "2024-05-01T07:30:00+01:00");
                    List<Integer> counts = new ArrayList<>();
                    for (String time : times) {
                        counts.add(count(update, time));
                        update.addBatch();
                    }

                    assertThat(counts).as(test).containsExactly(1, 1, 2, 0);
                    assertThat(update.executeBatch()).as(test).containsExactly(1, 1, 2, 0);
                }
            }
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void aWrittenTimeTakesTheFormOfTheOthers(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            session.run("CREATE TABLE events (pk STRING PARTITION KEY, sk STRING SORT KEY)");
            session.run(
                    "INSERT INTO events VALUE {'pk': 'a', 'sk': '2024-05-01T07:00:00.000Z', 'made': '2024-01-01T00:00:00.000Z'}");
            Connection berlin = session.database().connection(Map.of("timeZone", "Europe/Berlin"));
            try (PreparedStatement upsert =
                            berlin.prepareStatement("UPSERT INTO events (pk, sk, made) VALUES ('a', ?, ?)");
                    PreparedStatement query = berlin.prepareStatement("SELECT sk || ' ' || made FROM events")) {
                upsert.setObject(1, LocalDateTime.parse("2024-05-01T09:00"));
                upsert.setObject(2, LocalDateTime.parse("2024-05-01T10:00"));
                upsert.executeUpdate();

                try (ResultSet rows = query.executeQuery()) {
                    assertThat(rows.next()).isTrue();
                    assertThat(rows.getString(1)).isEqualTo("2024-05-01T07:00:00.000Z 2024-05-01T08:00:00.000Z");
                    assertThat(rows.next()).isFalse();
                }
            }
        }
    }

    private static int count(PreparedStatement update, Object value) throws SQLException {
        update.setObject(1, value);
        return update.executeUpdate();
    }
}
