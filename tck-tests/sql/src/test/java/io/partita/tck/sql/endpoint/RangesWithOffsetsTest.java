package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sort key in which an application has written each time with another offset. Reading n is taken n hours after the start. */
final class RangesWithOffsetsTest extends DoctoredDatabase {
    private static final Instant START = Instant.parse("2026-05-01T00:00:00Z");
    private static final int READINGS = 240;

    private static String at(int reading) {
        return "TIMESTAMP '" + START.plusSeconds(3_600L * reading) + "'";
    }

    private static List<String> readings(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(String::valueOf).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev STRING PARTITION KEY, at TIMESTAMP SORT KEY",
                "dev TEXT, at TIMESTAMP, n INT, PRIMARY KEY (dev, at)"
            })
    void localTimesWithABlankSortAmongTheOthers(String columns) throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE readings (" + columns + ")");
        for (int n = 0; n < 10; n++) {
            ForeignItems.put(
                    endpoint.store(),
                    "readings",
                    "dev",
                    "d",
                    "at",
                    "2026-05-01" + (n % 3 == 0 ? " 0" : "T0") + n + ":00:00",
                    "n",
                    n);
        }
        run(connection, "CHECK TABLE readings");
        assertThat(run(connection, "SELECT n FROM readings WHERE dev = 'd' ORDER BY at"))
                .isEqualTo(readings(0, 9));
        assertThat(run(connection, "SELECT n FROM readings WHERE dev = 'd' ORDER BY at DESC LIMIT 2"))
                .containsExactly("9", "8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        true;  UTC;        dev STRING PARTITION KEY, at TIMESTAMP SORT KEY;
        true;  Asia/Tokyo; dev TEXT, at TIMESTAMPTZ, n INT, PRIMARY KEY (dev, at);
        true;  UTC;        dev STRING PARTITION KEY, at STRING SORT KEY;
        false; UTC;        dev STRING PARTITION KEY, at STRING SORT KEY;
        false; Asia/Tokyo; dev STRING PARTITION KEY, at TIMESTAMP SORT KEY; CHECK TABLE readings
        false; UTC;        n INT PRIMARY KEY, dev TEXT, at TIMESTAMP;    CREATE INDEX ON readings (dev, at)
        """)
    void rangesAndOrdersGoByTime(boolean isAtAmazon, String zone, String columns, String afterwards)
            throws SQLException {
        Connection connection = isAtAmazon ? amazon(endpoint::forward) : connect("//");
        run(connection, "SET TIME ZONE '" + zone + "'");
        run(connection, "CREATE TABLE readings (" + columns + ")");
        Random random = new Random(1);
        for (int n = 0; n < READINGS; n++) {
            String text = START.plusSeconds(3_600L * n)
                    .atOffset(ZoneOffset.ofTotalSeconds(1_800 * (random.nextInt(73) - 36)))
                    .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
            ForeignItems.put(
                    endpoint.store(), "readings", "dev", "d", "at", n % 3 == 0 ? text.replace('T', ' ') : text, "n", n);
        }
        if (afterwards != null) {
            run(connection, afterwards);
        }
        // The table is then too large to be read whole in place of a range.
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.SCAN_LIMIT_UNITS, "1");
        String query = "SELECT n FROM readings WHERE dev = 'd' ";
        for (int from = 0; from < READINGS - 5; from += 13) {
            assertThat(run(connection, query + "AND at BETWEEN " + at(from) + " AND " + at(from + 5)))
                    .containsExactlyInAnyOrderElementsOf(readings(from, from + 5));
            assertThat(run(connection, query + "AND at >= " + at(from)))
                    .containsExactlyInAnyOrderElementsOf(readings(from, READINGS - 1));
            assertThat(run(connection, query + "AND at < " + at(from)))
                    .containsExactlyInAnyOrderElementsOf(readings(0, from - 1));
        }
        if (afterwards != null || columns.contains("TIMESTAMP")) {
            List<String> falling = new ArrayList<>(readings(0, READINGS - 1));
            Collections.reverse(falling);
            assertThat(run(connection, query + "ORDER BY at DESC")).isEqualTo(falling);
            assertThat(run(connection, query + "ORDER BY at DESC LIMIT 3")).isEqualTo(falling.subList(0, 3));
            assertThat(run(connection, query + "AND at > " + at(100) + " ORDER BY at LIMIT 30"))
                    .isEqualTo(readings(101, 130));
        }
        if (!isAtAmazon && afterwards != null) {
            assertThat(run(connection, query + "AND at = " + at(7))).containsExactly("7");
        }
        assertThat(run(connection, "DELETE FROM readings WHERE dev = 'd' AND at < " + at(9) + " RETURNING n"))
                .containsExactlyInAnyOrderElementsOf(readings(0, 8));
    }
}
