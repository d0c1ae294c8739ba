package io.partita.jdbc.value;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.stream.IntStream;

/** Reads {@code 2024-05-17T09:30:00}, which most stored timestamps look like, eight characters at a time. */
final class WallSeconds {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] LOWEST = "0000-00-00T00:00:00".getBytes(StandardCharsets.ISO_8859_1);
    private static final byte[] HIGHEST = "9999-19-39T29:59:59".getBytes(StandardCharsets.ISO_8859_1);
    private static final long TOP_BITS = 0x8080808080808080L;

    private static final int FIRST_YEAR = 1970;
    private static final int YEARS = 67;

    /** The day since 1970 on which each month begins, and the day after the last month. */
    private static final int[] MONTH_STARTS = IntStream.rangeClosed(0, 12 * YEARS)
            .map(month -> (int) LocalDate.EPOCH.plusMonths(month).toEpochDay())
            .toArray();

    private WallSeconds() {}

    /** The seconds since 1970 on the same clock; -1 for any other text, and outside of the years 1970 to 2036. */
    static long of(String text) {
        byte[] bytes = text.length() == LOWEST.length ? text.getBytes(StandardCharsets.ISO_8859_1) : null;
        if (bytes == null || bytes.length != LOWEST.length) {
            return -1;
        }
        long fromYear = pairs(bytes, 0);
        long fromDay = pairs(bytes, 8);
        long fromHour = pairs(bytes, 11);
        int year = 100 * pair(fromYear, 0) + pair(fromYear, 2) - FIRST_YEAR;
        int month = pair(fromYear, 5) - 1;
        int day = pair(fromDay, 0) - 1;
        int hour = pair(fromHour, 0);
        if ((fromYear | fromDay | fromHour | year | month | day) < 0 || year >= YEARS || month > 11 || hour > 23) {
            return -1;
        }
        int days = MONTH_STARTS[12 * year + month] + day;
        return days < MONTH_STARTS[12 * year + month + 1]
                ? ((days * 24L + hour) * 60 + pair(fromHour, 3)) * 60 + pair(fromHour, 6)
                : -1;
    }

    /** In each byte, the number of two digits that begins at its character; -1 if a character is out of its bounds. */
    private static long pairs(byte[] text, int at) {
        long word = (long) WORDS.get(text, at);
        long digits = word - (long) WORDS.get(LOWEST, at);
        long room = (long) WORDS.get(HIGHEST, at) - word;
        return ((digits | room) & TOP_BITS) == 0 ? 10 * digits + (digits >>> Byte.SIZE) : -1;
    }

    private static int pair(long pairs, int at) {
        return (int) (pairs >>> (Byte.SIZE * at)) & 0xff;
    }
}
