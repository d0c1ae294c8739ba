package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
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

    private static int count(PreparedStatement update, Object value) throws SQLException {
        update.setObject(1, value);
        return update.executeUpdate();
    }
}
