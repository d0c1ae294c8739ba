package io.partita.planner.values.text;

import io.partita.planner.values.error.PostgresqlState;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.Temporal;
import org.jspecify.annotations.Nullable;

/**
 * Reads dates and times as people and tools write them: {@code 2024-05-17}, {@code 2024-5-7}, {@code 09:30}, {@code
 * 2024-05-17 09:30:00.5}, with a T for the space, and behind a time of a day {@code Z}, {@code +02}, {@code +0200},
 * {@code +02:00} or the name of a zone. Digits behind the nanosecond are cut off.
 */
public final class TemporalParser {
    private static final int NANO_DIGITS = 9;

    private final String text;
    private int next;

    private TemporalParser(String text) {
        this.text = text;
    }

    /**
     * A LocalDate, LocalTime, LocalDateTime or OffsetDateTime.
     *
     * @throws DateTimeException if it is none
     */
    public static Temporal parse(String text) {
        LocalDateTime stored = ofWholeSeconds(text);
        return stored == null ? new TemporalParser(text.strip()).parse() : stored;
    }

    /** Reads {@code 2024-05-17T09:30:00}, which most stored times look like, by its fixed places; null for any other text. */
    private static @Nullable LocalDateTime ofWholeSeconds(String text) {
        if (text.length() != 19
                || text.charAt(4) != '-'
                || text.charAt(7) != '-'
                || text.charAt(10) != 'T'
                || text.charAt(13) != ':'
                || text.charAt(16) != ':') {
            return null;
        }
        int century = pair(text, 0);
        int year = pair(text, 2);
        int month = pair(text, 5);
        int day = pair(text, 8);
        int hour = pair(text, 11);
        int minute = pair(text, 14);
        int second = pair(text, 17);
        return (century | year | month | day | hour | minute | second) < 0
                ? null
                : LocalDateTime.of(100 * century + year, month, day, hour, minute, second);
    }

    /** The number of two digits, or -1. */
    private static int pair(String text, int at) {
        char tens = text.charAt(at);
        char ones = text.charAt(at + 1);
        return isDigit(tens) && isDigit(ones) ? 10 * (tens - '0') + ones - '0' : -1;
    }

    /**
     * As {@link #parse}, and a year or a month stands for its beginning: {@code 2024}, {@code 2024-05}.
     *
     * @throws DateTimeException if it is none
     */
    public static Temporal parseBeginning(String text) {
        String date = text.strip();
        boolean isBeginning = (date.length() == 4 || date.length() == 7) && date.indexOf(':') < 0;
        return parse(isBeginning ? date + "-01-01".substring(date.length() - 4) : date);
    }

    private Temporal parse() {
        if (text.indexOf(':') == 1 || text.indexOf(':') == 2) {
            LocalTime time = time();
            requireEnd();
            return time;
        }
        LocalDate date = date();
        if (next == text.length()) {
            return date;
        }
        char separator = text.charAt(next);
        if (separator != 'T' && separator != 't' && separator != ' ') {
            throw unreadable();
        }
        next++;
        skipSpaces();
        LocalDateTime wall = date.atTime(time());
        skipSpaces();
        return next == text.length() ? wall : zoned(wall);
    }

    private LocalDate date() {
        int year = digits(4, 4);
        char separator = next < text.length() && text.charAt(next) == '/' ? '/' : '-';
        require(separator);
        int month = digits(1, 2);
        require(separator);
        return LocalDate.of(year, month, digits(1, 2));
    }

    private LocalTime time() {
        int hour = digits(1, 2);
        require(':');
        int minute = digits(2, 2);
        if (!takes(':')) {
            return LocalTime.of(hour, minute);
        }
        int second = digits(2, 2);
        return LocalTime.of(hour, minute, second, takes('.') ? nanoseconds() : 0);
    }

    private int nanoseconds() {
        int nanoseconds = 0;
        int digits = 0;
        while (next < text.length() && isDigit(text.charAt(next))) {
            if (digits < NANO_DIGITS) {
                nanoseconds = nanoseconds * 10 + text.charAt(next) - '0';
                digits++;
            }
            next++;
        }
        if (digits == 0) {
            throw unreadable();
        }
        for (; digits < NANO_DIGITS; digits++) {
            nanoseconds *= 10;
        }
        return nanoseconds;
    }

    private OffsetDateTime zoned(LocalDateTime wall) {
        char sign = text.charAt(next);
        if (sign == '+' || sign == '-') {
            next++;
            return wall.atOffset(offset(sign == '-' ? -1 : 1));
        }
        String zone = text.substring(next);
        return zone.equalsIgnoreCase("Z") || (zone.startsWith("Z[") && zone.endsWith("]"))
                ? wall.atOffset(ZoneOffset.UTC)
                : wall.atZone(ZoneId.of(zone)).toOffsetDateTime();
    }

    /** Hours, minutes and seconds, with or without colons; the name of a zone in brackets behind them says no more. */
    private ZoneOffset offset(int sign) {
        int hours = digits(1, 2);
        boolean separated = takes(':');
        int minutes = separated || isAtDigit() ? digits(2, 2) : 0;
        int seconds = takes(':') || isAtDigit() ? digits(2, 2) : 0;
        if (next < text.length() && text.charAt(next) == '[' && text.endsWith("]")) {
            next = text.length();
        }
        requireEnd();
        return ZoneOffset.ofHoursMinutesSeconds(sign * hours, sign * minutes, sign * seconds);
    }

    private int digits(int least, int most) {
        int from = next;
        int number = 0;
        while (next < text.length() && next - from < most && isDigit(text.charAt(next))) {
            number = number * 10 + text.charAt(next) - '0';
            next++;
        }
        if (next - from < least) {
            throw unreadable();
        }
        return number;
    }

    private boolean isAtDigit() {
        return next < text.length() && isDigit(text.charAt(next));
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }

    private boolean takes(char expected) {
        boolean there = next < text.length() && text.charAt(next) == expected;
        next += there ? 1 : 0;
        return there;
    }

    private void require(char expected) {
        if (!takes(expected)) {
            throw unreadable();
        }
    }

    private void skipSpaces() {
        while (next < text.length() && text.charAt(next) == ' ') {
            next++;
        }
    }

    private void requireEnd() {
        if (next < text.length()) {
            throw unreadable();
        }
    }

    private DateTimeException unreadable() {
        return new DateTimeParseException("no date or time", text, next);
    }

    /** Tells a text that has no form of a time from one with a field out of range, such as the 30th of February. */
    public static PostgresqlState stateOf(DateTimeException failure) {
        return failure.getClass() == DateTimeException.class
                ? PostgresqlState.TIME_OUT_OF_RANGE
                : PostgresqlState.INVALID_TIME;
    }
}
