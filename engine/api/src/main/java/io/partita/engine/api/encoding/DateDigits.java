package io.partita.engine.api.encoding;

import java.time.Month;
import java.util.Arrays;

/** Reads a date such as {@code 2024-05-17} as the number 20240517, without a calendar. So it leaves the 29th of February to the caller. */
public final class DateDigits {
    public static final int LENGTH = 10;

    /** The result for any other text. */
    public static final long NONE = Long.MIN_VALUE;

    /** The bytes of "0000-00-", and what lifts each difference from them to its high bit if it is no digit or no hyphen. */
    private static final long ZERO_MONTH = 0x2D30302D30303030L;

    private static final long MONTH_MARGINS = 0x7F76767F76767676L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final int[] DAYS =
            Arrays.stream(Month.values()).mapToInt(Month::minLength).toArray();

    private DateDigits() {}

    /** The date with which a text of at least {@link #LENGTH} characters begins. */
    public static long of(String text) {
        long month = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            month |= (long) Math.min(text.charAt(i), 0xFF) << (i * Byte.SIZE);
        }
        return of(month, text.charAt(Long.BYTES), text.charAt(Long.BYTES + 1));
    }

    /** @param firstEight the characters before the day, the first one in the lowest byte */
    static long of(long firstEight, int tensOfDay, int onesOfDay) {
        long digits = firstEight ^ ZERO_MONTH;
        long pairs = digits * 10 + (digits >>> Byte.SIZE);
        int century = (byte) pairs;
        int year = (byte) (pairs >>> (2 * Byte.SIZE));
        int month = (byte) (pairs >>> (5 * Byte.SIZE));
        int day = onesOfDay >= '0' && onesOfDay <= '9' ? (tensOfDay - '0') * 10 + onesOfDay - '0' : 0;
        boolean hasDigits = ((digits | (digits + MONTH_MARGINS)) & HIGH_BITS) == 0;
        return hasDigits && month >= 1 && month <= 12 && day >= 1 && day <= DAYS[month - 1]
                ? ((century * 100L + year) * 100 + month) * 100 + day
                : NONE;
    }
}
