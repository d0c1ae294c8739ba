package io.partita.engine.api.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Dates or timestamps that are texts of one spelling, such as {@code 2024-05-17} or {@code 2024-05-17T09:30:00.000Z}. The code of a date counts days
 * since 1970, and that of a timestamp counts the units of its last digit. It leaves an offset aside.
 *
 * @param separator stands before the time of day; 0 for dates
 * @param leastDigits of the fraction. A text with more of them does not end in a zero
 * @param offset follows the time; it may be empty
 */
public record TimeCoding(char separator, int leastDigits, int mostDigits, String offset) implements Coding {

    public static final int SECONDS_A_DAY = 86_400;

    private static final TimeCoding DATES = new TimeCoding('\0', 0, 0, "");
    private static final Pattern TIMESTAMP =
            Pattern.compile(".{10}([T ])\\d\\d:\\d\\d:\\d\\d(?:\\.(\\d{1,9}))?(|Z|[+-]\\d\\d(?::?\\d\\d)?)");

    private static final int DATE_LENGTH = 10;
    private static final int TIMESTAMP_LENGTH = 19;
    private static final int LONGEST = 35;

    /** The first and the last year are left out, so that a time has four digits of a year in each zone. */
    private static final long FIRST_DAY = LocalDate.of(1, 1, 1).toEpochDay();

    private static final long LAST_DAY = LocalDate.of(9998, 12, 31).toEpochDay();

    /** What {@link #day} counts up to the first of January 1970. */
    private static final int DAYS_BEFORE_EPOCH = 865_566;

    /** Codes stay below this in magnitude, so that two of them can be subtracted. */
    private static final long BOUND = 4 * NumberCoding.BOUND;

    /** The coding that has the spelling of a value, or null if that is no such time. */
    public static @Nullable TimeCoding of(AttributeValue value) {
        if (!(value instanceof StringValue text) || text.value().length() > LONGEST) {
            return null;
        }
        Matcher parts = TIMESTAMP.matcher(text.value());
        TimeCoding coding = DATES;
        if (parts.matches()) {
            int digits = Objects.requireNonNullElse(parts.group(2), "").length();
            coding = new TimeCoding(parts.group(1).charAt(0), digits, digits, parts.group(3));
        }
        return coding.code(value) == ValueVector.OTHER ? null : coding;
    }

    /** This coding with room for the fraction of another time, if that is all in which their spellings differ. */
    public TimeCoding widened(AttributeValue time) {
        TimeCoding other = of(time);
        return other == null || other.separator != separator || !other.offset.equals(offset)
                ? this
                : new TimeCoding(
                        separator,
                        Math.min(leastDigits, other.leastDigits),
                        Math.max(mostDigits, other.mostDigits),
                        offset);
    }

    public boolean hasTimeOfDay() {
        return separator != 0;
    }

    /** How many codes of timestamps a second has. */
    public long unit() {
        return NumberCoding.power(mostDigits);
    }

    private long codesOfADay() {
        return hasTimeOfDay() ? SECONDS_A_DAY * unit() : 1;
    }

    private long lastDay() {
        return mostDigits <= 6 ? LAST_DAY : BOUND / codesOfADay() - 1;
    }

    private long firstDay() {
        return Math.max(FIRST_DAY, -lastDay());
    }

    @Override
    public AttributeValue value(long code) {
        StringBuilder text =
                new StringBuilder(LONGEST).append(LocalDate.ofEpochDay(Math.floorDiv(code, codesOfADay())));
        if (hasTimeOfDay()) {
            long seconds = Math.floorMod(code, codesOfADay()) / unit();
            append(text, separator, seconds / 3_600, 2);
            append(text, ':', seconds / 60 % 60, 2);
            append(text, ':', seconds % 60, 2);
            long fraction = Math.floorMod(code, unit());
            int digits = mostDigits;
            for (; digits > leastDigits && fraction % 10 == 0; digits--) {
                fraction /= 10;
            }
            if (digits > 0) {
                append(text, '.', fraction, digits);
            }
        }
        return AttributeValue.of(text.append(offset).toString());
    }

    private static void append(StringBuilder text, char before, long number, int digits) {
        // A leading one keeps the zeros, and gives way to the sign before them.
        int at = text.length();
        text.append(NumberCoding.power(digits) + number).setCharAt(at, before);
    }

    @Override
    public long code(AttributeValue value) {
        if (!(value instanceof StringValue text) || text.value().length() > LONGEST) {
            return ValueVector.OTHER;
        }
        byte[] bytes = text.value().getBytes(StandardCharsets.UTF_8);
        return code(bytes, 0, bytes.length);
    }

    /** The code of a text in UTF-8. */
    long code(byte[] text, int from, int to) {
        if (hasTimeOfDay() ? to - from < TIMESTAMP_LENGTH + offset.length() : to - from != DATE_LENGTH) {
            return ValueVector.OTHER;
        }
        long day = day(text, from);
        long time = hasTimeOfDay() ? timeOfDay(text, from + DATE_LENGTH, to) : 0;
        return day < firstDay() || day > lastDay() || time < 0 ? ValueVector.OTHER : day * codesOfADay() + time;
    }

    private static long day(byte[] text, int from) {
        int year = number(text, from, 4);
        int month = field(text, from + 4, '-', 12);
        int day = field(text, from + 7, '-', 31);
        if (year < 0
                || month < 1
                || day < 1
                || (day > 28 && day > Month.of(month).length(Year.isLeap(year)))) {
            return ValueVector.OTHER;
        }
        // Years that begin in March end with their leap day. One more cycle of 400 years keeps them positive.
        int years = year + 400 - (month <= 2 ? 1 : 0);
        return 365L * years
                + years / 4
                - years / 100
                + years / 400
                + (153 * ((month + 9) % 12) + 2) / 5
                + day
                - DAYS_BEFORE_EPOCH;
    }

    /** Returns a negative number for a text of another spelling. */
    private long timeOfDay(byte[] text, int from, int to) {
        int end = to - offset.length();
        for (int i = 0; i < offset.length(); i++) {
            if (text[end + i] != offset.charAt(i)) {
                return -1;
            }
        }
        int hours = field(text, from, separator, 23);
        int minutes = field(text, from + 3, ':', 59);
        int seconds = field(text, from + 6, ':', 59);
        long fraction = fraction(text, from + 9, end);
        return (hours | minutes | seconds | fraction) < 0
                ? -1
                : ((hours * 60L + minutes) * 60 + seconds) * unit() + fraction;
    }

    private long fraction(byte[] text, int from, int to) {
        if (from == to) {
            return leastDigits == 0 ? 0 : -1;
        }
        int digits = to - from - 1;
        boolean fits = text[from] == '.'
                && digits >= Math.max(1, leastDigits)
                && digits <= mostDigits
                && (digits == leastDigits || text[to - 1] != '0');
        return fits ? number(text, from + 1, digits) * NumberCoding.power(mostDigits - digits) : -1;
    }

    private static int field(byte[] text, int at, char before, int greatest) {
        int number = number(text, at + 1, 2);
        return text[at] == before && number <= greatest ? number : -1;
    }

    private static int number(byte[] text, int from, int digits) {
        int number = 0;
        for (int at = from; at < from + digits; at++) {
            if (text[at] < '0' || text[at] > '9') {
                return -1;
            }
            number = number * 10 + text[at] - '0';
        }
        return number;
    }

    /** The text {@code 00.1Z} sorts after {@code 00.12Z}. */
    @Override
    public boolean isOrdered() {
        return leastDigits == mostDigits || offset.isEmpty();
    }

    @Override
    public long firstFrom(AttributeValue value, boolean isGreater) {
        if (!(value instanceof StringValue text) || !isOrdered()) {
            return ValueVector.OTHER;
        }
        long low = firstDay() * codesOfADay();
        long high = (lastDay() + 1) * codesOfADay();
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (((StringValue) value(middle)).value().compareTo(text.value()) < (isGreater ? 1 : 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
