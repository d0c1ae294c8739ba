package io.partita.tck.sql.everyday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** In the dialect postgresql, a parameter that no column gives a type has that of its class. The results are those of PostgreSQL 15. */
class BoundTypesTest {
    private static final String URL = "jdbc:partita:mem:?dialect=postgresql";

    static Stream<Arguments> cases() {
        return Stream.of(
                arguments("7 / NULLIF(?, 0) = 3.5", new BigDecimal("2.00")),
                arguments("7 / NULLIF(?, 0) = 3.5", 2.0),
                arguments("(SELECT sum(x) / 2 FROM (VALUES (?), (2)) s (x)) = 4.5", 7L),
                arguments("(SELECT sum(x / 2) FROM generate_series(1, ?) x) = 3", new BigDecimal(3)),
                arguments("7 / (SELECT ?) = 3", 2),
                arguments("(WITH v (x) AS (SELECT ?) SELECT 7 / x FROM v) = 3", 2),
                arguments("round(?) = 2", 2.5),
                arguments("CAST(? AS int) = 2", 2.5),
                arguments("CAST(? AS int) = 3", new BigDecimal("2.5")),
                arguments("CAST(? AS text) = '\\x41'", new byte[] {65}),
                arguments("CAST(? AS text) = '2026-01-01 01:01:00'", LocalDateTime.parse("2026-01-01T01:01")));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aParameterHasTheTypeOfItsClass(String condition, Object value) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement query = connection.prepareStatement("SELECT " + condition)) {
            assertThat(holds(query, value)).isTrue();
        }
    }

    @Test
    void eachExecutionHasItsOwnTypes() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement query = connection.prepareStatement("SELECT 7 / (SELECT ?) = 3")) {
            assertThat(holds(query, 2)).isTrue();
            assertThat(holds(query, new BigDecimal(2))).isFalse();
            assertThat(holds(query, 2L)).isTrue();
        }
    }

    private static boolean holds(PreparedStatement query, Object value) throws SQLException {
        query.setObject(1, value);
        try (ResultSet rows = query.executeQuery()) {
            return rows.next() && rows.getBoolean(1);
        }
    }
}
