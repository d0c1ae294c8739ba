package io.partita.planner.values.text;

import java.math.BigDecimal;
import java.time.Month;
import java.time.Year;
import org.jspecify.annotations.Nullable;

/** Recognizes the spellings that programs write, and that every dialect reads alike. A load then needs no pattern or parser for most fields. */
public final class PlainSpellings {
    private static final int MOST_DIGITS = 18;
    private static final int DATE_LENGTH = "2026-12-31".length();

    private PlainSpellings() {}

    /** Reads digits with an optional minus sign and point, or returns null. */
    public static @Nullable BigDecimal number(String text) {
        int first = text.startsWith("-") ? 1 : 0;
        int length = text.length();
        if (length == first || length - first > MOST_DIGITS) {
            return null;
        }
        long digits = 0;
        int scale = 0;
        for (int i = first; i < length; i++) {
            char next = text.charAt(i);
            if (isDigit(next)) {
                digits = 10 * digits + next - '0';
            } else if (next == '.' && scale == 0 && i > first && i < length - 1) {
                scale = length - 1 - i;
            } else {
                return null;
            }
        }
        return BigDecimal.valueOf(first == 0 ? digits : -digits, scale);
    }

    /** Whether a text is an existing date as it is stored. */
    public static boolean isDate(String text) {
        return text.length() == DATE_LENGTH && beginsWithDate(text);
    }

    /** Whether a text is such a date with at most a time of day, and so has neither a zone nor an offset. */
    public static boolean isLocal(String text) {
        for (int i = DATE_LENGTH; i < text.length(); i++) {
            char next = text.charAt(i);
            if (i == DATE_LENGTH ? next != ' ' && next != 'T' : !isDigit(next) && next != ':' && next != '.') {
                return false;
            }
        }
        return text.length() >= DATE_LENGTH && beginsWithDate(text);
    }

    private static boolean beginsWithDate(String text) {
        int year = digits(text, 0, 4);
        int month = digits(text, 5, 7);
        int day = digits(text, 8, DATE_LENGTH);
        return text.charAt(4) == '-'
                && text.charAt(7) == '-'
                && year > 0
                && month > 0
                && month <= 12
                && day > 0
                && day <= Month.of(month).length(Year.isLeap(year));
    }

    /** Returns 0 if a character is no digit. */
    private static int digits(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            if (!isDigit(text.charAt(i))) {
                return 0;
            }
            number = 10 * number + text.charAt(i) - '0';
        }
        return number;
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}
