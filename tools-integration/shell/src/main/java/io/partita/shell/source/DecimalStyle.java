package io.partita.shell.source;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * How people write numbers: with a decimal point, as 1,250.50, or with a decimal comma, as 1.250,50. Thousands may also be
 * set apart by a no-break space or an apostrophe. A number with a zero before it, as 007, is none, for that zero would be
 * lost.
 */
public enum DecimalStyle {
    POINT('.', ','),
    COMMA(',', '.');

    private static final int MAX_CHARS = 200;
    private static final String OTHER_GROUP_SIGNS = "\u00A0\u202F'\u2019";

    private final char decimal;
    private final char group;

    DecimalStyle(char decimal, char group) {
        this.decimal = decimal;
        this.group = group;
    }

    char sign() {
        return decimal;
    }

    DecimalStyle other() {
        return this == POINT ? COMMA : POINT;
    }

    /** The number that a text is in this style, or null if it is none. */
    @Nullable
    BigDecimal number(String text) {
        if (text.isEmpty() || text.length() > MAX_CHARS) {
            return null;
        }
        int start = text.charAt(0) == '-' ? 1 : 0;
        int end = digits(text, start);
        if (end == text.length()) {
            return end > start && !hasZeroBefore(text, start, end) ? new BigDecimal(text) : null;
        }
        return isGroupSign(text.charAt(end)) ? grouped(text, start, end) : ungrouped(text, start, end);
    }

    private boolean isGroupSign(char character) {
        return character == group || OTHER_GROUP_SIGNS.indexOf(character) >= 0;
    }

    private static int digits(String text, int from) {
        int end = from;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }

    private static boolean hasZeroBefore(String text, int start, int end) {
        return end - start > 1 && text.charAt(start) == '0';
    }

    /** Digits, and then a fraction or an exponent: 1250.5, .5, 1e3. */
    private @Nullable BigDecimal ungrouped(String text, int start, int wholeEnd) {
        if (hasZeroBefore(text, start, wholeEnd)) {
            return null;
        }
        int end = wholeEnd;
        if (text.charAt(end) == decimal) {
            end = digits(text, end + 1);
            if (end == wholeEnd + 1) {
                return null;
            }
        } else if (wholeEnd == start) {
            return null;
        }
        if (end < text.length() && !isExponent(text, end)) {
            return null;
        }
        return new BigDecimal(decimal == '.' ? text : text.replace(decimal, '.'));
    }

    private static boolean isExponent(String text, int start) {
        char letter = text.charAt(start);
        if (letter != 'e' && letter != 'E') {
            return false;
        }
        int from = start + 1;
        if (from < text.length() && (text.charAt(from) == '+' || text.charAt(from) == '-')) {
            from++;
        }
        int end = digits(text, from);
        return end == text.length() && end > from && end - from <= 3;
    }

    /** One to three digits, groups of three, and perhaps a fraction: 1,250.50. */
    private @Nullable BigDecimal grouped(String text, int start, int firstEnd) {
        char sign = text.charAt(firstEnd);
        if (firstEnd == start || firstEnd - start > 3 || text.charAt(start) == '0') {
            return null;
        }
        StringBuilder plain = new StringBuilder(text.length()).append(text, 0, firstEnd);
        int end = firstEnd;
        while (end < text.length() && text.charAt(end) == sign) {
            int next = digits(text, end + 1);
            if (next != end + 4) {
                return null;
            }
            plain.append(text, end + 1, next);
            end = next;
        }
        if (end < text.length()) {
            int fractionEnd = text.charAt(end) == decimal ? digits(text, end + 1) : end;
            if (fractionEnd < text.length() || fractionEnd <= end + 1) {
                return null;
            }
            plain.append('.').append(text, end + 1, fractionEnd);
        }
        return new BigDecimal(plain.toString());
    }
}
