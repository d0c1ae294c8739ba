package io.partita.engine.api.item;

import java.util.stream.LongStream;

/**
 * Exact arithmetic on the digits of compact numbers. A result that does not fit is {@link #OVERFLOW}, and so is every
 * result of that operand; the caller then computes with BigDecimal.
 */
public final class ScaledLongs {
    public static final long OVERFLOW = Long.MIN_VALUE;

    /** So many digits always fit a long. */
    static final int MAX_DIGITS = 18;

    /** With a scale within this, no long leaves the magnitude of the model. */
    private static final int SAFE_SCALE = 100;

    private static final long[] POWERS =
            LongStream.iterate(1, power -> 10 * power).limit(MAX_DIGITS + 1).toArray();
    private static final long BOUND = 1_000_000_000_000_000_000L;

    private ScaledLongs() {}

    /** Whether a number is compact and in the model, as can be seen without counting its digits. */
    public static boolean isOrdinary(long digits, int scale) {
        return digits < BOUND && digits > -BOUND && scale <= SAFE_SCALE && scale >= -SAFE_SCALE;
    }

    /** The digits followed by some zeros. */
    public static long shifted(long digits, int zeros) {
        return zeros == 0 ? digits : zeros > MAX_DIGITS ? OVERFLOW : product(digits, POWERS[zeros]);
    }

    public static long product(long left, long right) {
        long product = left * right;
        boolean fits = Math.multiplyHigh(left, right) == product >> (Long.SIZE - 1);
        return fits && left != OVERFLOW && right != OVERFLOW ? product : OVERFLOW;
    }

    public static long sum(long left, long right) {
        long sum = left + right;
        boolean fits = ((left ^ sum) & (right ^ sum)) >= 0;
        return fits && left != OVERFLOW && right != OVERFLOW ? sum : OVERFLOW;
    }

    /** As {@link java.math.BigDecimal#precision}, of the digits of a compact number. */
    static int precision(long digits) {
        long magnitude = Math.abs(digits);
        // 1233 / 4096 is about the logarithm of 2.
        int estimate = (Long.SIZE - Long.numberOfLeadingZeros(magnitude)) * 1233 >>> 12;
        return magnitude < POWERS[estimate] ? Math.max(1, estimate) : estimate + 1;
    }
}
