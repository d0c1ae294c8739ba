package io.partita.jdbc.value;

import java.time.LocalDate;
import java.util.stream.IntStream;

/** Reads {@code 2024-05-17T09:30:00}, which most stored timestamps look like, as a number and without making an object. */
final class WallSeconds {
    private static final int FIRST_YEAR = 1970;
    private static final int YEARS = 67;

    /** The day since 1970 on which each month begins, and the day after the last month. */
    private static final int[] MONTH_STARTS = IntStream.rangeClosed(0, 12 * YEARS)
            .map(month -> (int) LocalDate.EPOCH.plusMonths(month).toEpochDay())
            .toArray();

    private WallSeconds() {}

    /** The seconds since 1970 on the same clock; -1 for any other text, and outside of the years 1970 to 2036. */
    static long of(String text) {
        if (text.length() != 19
                || text.charAt(4) != '-'
                || text.charAt(7) != '-'
                || text.charAt(10) != 'T'
                || text.charAt(13) != ':'
                || text.charAt(16) != ':') {
            return -1;
        }
        int year = 100 * pair(text, 0) + pair(text, 2) - FIRST_YEAR;
        int month = pair(text, 5) - 1;
        int day = pair(text, 8) - 1;
        int hour = pair(text, 11);
        int minute = pair(text, 14);
        int second = pair(text, 17);
        if ((year | month | day) < 0 || year >= YEARS || month > 11 || hour > 23 || minute > 59 || second > 59) {
            return -1;
        }
        int days = MONTH_STARTS[12 * year + month] + day;
        return days < MONTH_STARTS[12 * year + month + 1] ? ((days * 24L + hour) * 60 + minute) * 60 + second : -1;
    }

    /** The number of two digits, or one that is too large for every field. */
    private static int pair(String text, int at) {
        char tens = (char) (text.charAt(at) - '0');
        char ones = (char) (text.charAt(at + 1) - '0');
        return tens <= 9 && ones <= 9 ? 10 * tens + ones : Short.MAX_VALUE;
    }
}
