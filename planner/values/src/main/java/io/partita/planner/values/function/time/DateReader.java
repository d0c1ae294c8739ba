package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.TimePrecision;
import io.partita.planner.values.function.declaration.Inputs;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a date or time by a pattern, as TO_DATE and TO_TIMESTAMP of PostgreSQL do: a number ends where its digits end, or
 * after as many as its part has letters if another number follows at once; one separator stands for any other; what is
 * behind the end of the pattern doesn't matter.
 */
final class DateReader {
    private static final int TWO_DIGIT_PIVOT = 70;
    private static final int NANO_DIGITS = 9;

    private final String pattern;
    private final String text;
    private int at;

    private final Map<ChronoField, Integer> fields = new EnumMap<>(ChronoField.class);
    private int fractionDigits = NANO_DIGITS;

    private DateReader(String text, String pattern) {
        this.text = text;
        this.pattern = pattern;
    }

    /**
     * The date and time of a text; what the pattern does not name is the first of its kind.
     *
     * @throws QueryException INVALID_VALUE if the pattern has unknown parts, or the text is no such date or time
     */
    static LocalDateTime read(Inputs in) {
        Templates.requireLength(in.text(1));
        String text = in.value(0) instanceof NumberValue number ? number.text() : in.text(0);
        DateReader reader = new DateReader(text, in.text(1));
        reader.read();
        try {
            return reader.moment();
        } catch (DateTimeException noSuchDate) {
            throw reader.unfit(noSuchDate);
        }
    }

    private void read() {
        int place = 0;
        while (place < pattern.length()) {
            char sign = pattern.charAt(place);
            if (sign == '"') {
                int close = pattern.indexOf('"', place + 1);
                int end = close < 0 ? pattern.length() : close;
                at = Math.min(text.length(), at + end - place - 1);
                place = end + 1;
            } else if (pattern.regionMatches(true, place, "FM", 0, 2)) {
                place += 2;
            } else if (Character.isLetter(sign)) {
                String name = DateTemplate.name(pattern, place);
                place += name.length();
                boolean isFollowed = place < pattern.length() && Character.isLetter(pattern.charAt(place));
                part(name, isFollowed ? width(name) : Integer.MAX_VALUE);
            } else {
                separator();
                place++;
            }
        }
    }

    private static int width(String name) {
        return switch (name) {
            case "HH24", "HH12" -> 2;
            case "US" -> 6;
            case "MS" -> 3;
            default -> name.startsWith("FF") ? name.charAt(2) - '0' : name.length();
        };
    }

    private void part(String name, int width) {
        skipSpaces();
        switch (name) {
            case "YYYY", "IYYY" -> set(ChronoField.YEAR_OF_ERA, number(width));
            case "YY" -> {
                int digits = number(width);
                set(
                        ChronoField.YEAR_OF_ERA,
                        digits >= 100 ? digits : digits + (digits < TWO_DIGIT_PIVOT ? 2000 : 1900));
            }
            case "MM" -> set(ChronoField.MONTH_OF_YEAR, number(width));
            case "MONTH", "MON" -> set(ChronoField.MONTH_OF_YEAR, monthName());
            case "DD" -> set(ChronoField.DAY_OF_MONTH, number(width));
            case "DDD" -> set(ChronoField.DAY_OF_YEAR, number(width));
            case "HH24", "HH12", "HH" -> set(ChronoField.HOUR_OF_DAY, number(width));
            case "MI" -> set(ChronoField.MINUTE_OF_HOUR, number(width));
            case "SS" -> set(ChronoField.SECOND_OF_MINUTE, number(width));
            case "SSSS", "SSSSS" -> set(ChronoField.SECOND_OF_DAY, number(width));
            case "AM", "PM", "A.M.", "P.M." -> half();
            case "DAY", "DY" -> letters();
            case "MS", "US" -> set(ChronoField.NANO_OF_SECOND, fraction(width));
            case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" -> {
                set(ChronoField.NANO_OF_SECOND, fraction(width));
                fractionDigits = width(name);
            }
            default ->
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "the pattern '" + pattern + "' has " + name + ", which a date or time cannot be read by");
        }
    }

    private void set(ChronoField field, int value) {
        if (fields.computeIfAbsent(field, absent -> value) != value) {
            throw unfit(null);
        }
    }

    private void skipSpaces() {
        while (at < text.length() && text.charAt(at) == ' ') {
            at++;
        }
    }

    private void separator() {
        skipSpaces();
        if (at < text.length() && !Character.isLetterOrDigit(text.charAt(at))) {
            at++;
        }
    }

    private String digits(int width) {
        int begin = at;
        while (at < text.length() && at - begin < width && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        if (begin == at || at - begin > NANO_DIGITS) {
            throw unfit(null);
        }
        return text.substring(begin, at);
    }

    private int number(int width) {
        return Integer.parseInt(digits(width));
    }

    /** {@code .5} is half a second, however many digits the part may have. */
    private int fraction(int width) {
        String digits = digits(width);
        return Integer.parseInt(digits + "0".repeat(NANO_DIGITS - digits.length()));
    }

    private String letters() {
        int begin = at;
        while (at < text.length() && Character.isLetter(text.charAt(at))) {
            at++;
        }
        return text.substring(begin, at);
    }

    private int monthName() {
        String name = letters();
        for (Month candidate : Month.values()) {
            if (candidate.name().equalsIgnoreCase(name)
                    || candidate.getDisplayName(TextStyle.SHORT, Locale.ENGLISH).equalsIgnoreCase(name)) {
                return candidate.getValue();
            }
        }
        throw unfit(null);
    }

    private void half() {
        String rest = text.substring(at).toLowerCase(Locale.ROOT);
        boolean isMorning = rest.startsWith("am") || rest.startsWith("a.m.");
        if (!isMorning && !rest.startsWith("pm") && !rest.startsWith("p.m.")) {
            throw unfit(null);
        }
        at += rest.charAt(1) == '.' ? 4 : 2;
        set(ChronoField.AMPM_OF_DAY, isMorning ? 0 : 1);
    }

    /** Sets the fields from the year down, and refuses fields that contradict each other. */
    private LocalDateTime moment() {
        Integer half = fields.get(ChronoField.AMPM_OF_DAY);
        if (half != null) {
            fields.computeIfPresent(ChronoField.HOUR_OF_DAY, (field, hour) -> hour > 12 ? hour : hour % 12 + 12 * half);
        }
        LocalDateTime moment = LocalDate.of(1, 1, 1).atStartOfDay();
        for (ChronoField field :
                fields.keySet().stream().sorted(Comparator.reverseOrder()).toList()) {
            moment = moment.with(field, fields.get(field));
        }
        for (Map.Entry<ChronoField, Integer> field : fields.entrySet()) {
            if (moment.get(field.getKey()) != field.getValue()) {
                throw unfit(null);
            }
        }
        return LocalDateTime.from(TimePrecision.round(moment, fractionDigits));
    }

    private QueryException unfit(@Nullable DateTimeException cause) {
        String message = "'" + text + "' is no date or time of the pattern '" + pattern + "'";
        return cause == null
                ? PostgresqlState.INVALID_TIME.invalid(message)
                : QueryException.of(QueryErrorCode.INVALID_VALUE, message, cause)
                        .inPostgresql(PostgresqlState.TIME_OUT_OF_RANGE);
    }
}
