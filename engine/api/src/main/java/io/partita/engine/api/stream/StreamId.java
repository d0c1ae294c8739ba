package io.partita.engine.api.stream;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/**
 * The name of a stream.
 *
 * @param label the time of its creation in UTC, as in {@code 2026-01-31T12:00:00.000}
 */
public record StreamId(String table, String label) {
    private static final DateTimeFormatter LABEL =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT);

    public static StreamId of(String table, Instant created) {
        return new StreamId(table, LABEL.format(created.atOffset(ZoneOffset.UTC)));
    }

    /** The time that a label names, or 1970 if it names none. */
    public static Instant created(String label) {
        try {
            return LocalDateTime.parse(label).toInstant(ZoneOffset.UTC);
        } catch (DateTimeParseException ofAnotherEndpoint) {
            return Instant.EPOCH;
        }
    }
}
