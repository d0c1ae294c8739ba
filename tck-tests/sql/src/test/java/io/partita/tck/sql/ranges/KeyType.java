package io.partita.tck.sql.ranges;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A type that a key can have, with values that lie close together or have awkward encodings. */
enum KeyType {
    WHOLE("BIGINT", "-1000", "-1", "0", "1", "2", "9", "10", "11", "9007199254740993"),
    DECIMAL("NUMERIC", "-10.5", "-1.25", "-1.2", "0", "0.001", "1.2", "1.25", "12"),
    SHORT_TEXT(
            "VARCHAR(9)", "''", "'A'", "'a'", "'a b'", "'ab'", "'aB'", "'abc'", "'b'", "'a\uFF5E'", "'a\uD83D\uDE00'"),
    TEXT("TEXT", "''", "'a'", "'ab'", "'B'", "'b'", longText("a"), longText("b"), longText("c")),
    BYTES("BYTEA", bytes("00"), bytes("0000"), bytes("0001"), bytes("7f"), bytes("80"), bytes("ff"), bytes("ffff")),
    FLAG("BOOLEAN", "FALSE", "TRUE"),
    UUID("UUID", uuid('0'), uuid('7'), uuid('8'), uuid('f')),
    DAY("DATE", "'1969-12-31'", "'2024-02-29'", "'2024-03-31'", "'2024-04-01'", "'2024-10-27'"),
    TIME("TIME", "'00:00:00'", "'09:30:00'", "'09:30:00.5'", "'09:30:00.5001'", "'09:30:01'", "'23:59:59'"),
    TIMESTAMP("TIMESTAMP", timestamps()),
    INSTANT("TIMESTAMPTZ", timestamps());

    private final String declaration;
    private final String literals;

    KeyType(String declaration, String... literals) {
        this.declaration = declaration;
        this.literals = String.join("|", literals);
    }

    /** A packed key cuts it off before its last letter. */
    private static String longText(String end) {
        return "'" + "a".repeat(1_030) + end + "'";
    }

    private static String bytes(String hex) {
        return "CAST('\\x" + hex + "' AS BYTEA)";
    }

    private static String uuid(char first) {
        return "'" + first + "0000000-0000-0000-0000-000000000001'";
    }

    /** Local times and instants within one millisecond, and around both changes of the clocks in Berlin. */
    private static String[] timestamps() {
        return Stream.of(
                        "03-31 00:00:00",
                        "03-31 01:10:00",
                        "03-31 02:30:00",
                        "03-31 23:30:00",
                        "04-01 10:00:00",
                        "04-01 10:00:00.0001",
                        "04-01 10:00:00.123",
                        "04-01 10:00:00.1234",
                        "04-01 12:00:00",
                        "10-27 00:30:00",
                        "10-27 00:15:00",
                        "10-27 01:15:00",
                        "10-27 02:20:00")
                .flatMap(time -> Stream.of("'2024-" + time + "'", "'2024-" + time + "Z'"))
                .toArray(String[]::new);
    }

    String declaration() {
        return declaration;
    }

    List<String> literals() {
        return List.of(literals.split("\\|"));
    }

    boolean isText() {
        return this == SHORT_TEXT || this == TEXT;
    }

    /** Whether PostgreSQL has MIN and MAX of it. */
    boolean hasExtremes() {
        return this != BYTES && this != FLAG && this != UUID;
    }

    /** A value of a result, in the same form from every database. */
    String read(ResultSet rows, int column) throws SQLException {
        return rows.getObject(column) == null
                ? "NULL"
                : switch (this) {
                    case WHOLE, DECIMAL ->
                        rows.getBigDecimal(column).stripTrailingZeros().toPlainString();
                    case BYTES -> Arrays.toString(rows.getBytes(column));
                    case FLAG -> String.valueOf(rows.getBoolean(column));
                    case TIME -> rows.getObject(column, LocalTime.class).toString();
                    case TIMESTAMP ->
                        rows.getObject(column, LocalDateTime.class).toString();
                    case INSTANT ->
                        rows.getObject(column, OffsetDateTime.class).toInstant().toString();
                    default -> rows.getString(column);
                };
    }
}
