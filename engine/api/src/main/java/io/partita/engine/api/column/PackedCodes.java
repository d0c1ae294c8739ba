package io.partita.engine.api.column;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Codes as their differences from the least one, in the narrowest array. Immutable. */
public final class PackedCodes {

    /** What the first three differences stand for if some of the longs are no codes. */
    private static final long[] MARKS = {ValueVector.OTHER, ValueVector.MISSING, ValueVector.NULL};

    private final int size;
    private final long base;
    private final boolean hasMarks;

    /** Only one of them has elements, and none if all differences are 0. */
    private byte[] bytes = {};

    private char[] chars = {};
    private int[] ints = {};
    private long[] longs = {};

    public PackedCodes(long[] codes) {
        long least = Long.MAX_VALUE;
        long greatest = Long.MIN_VALUE;
        boolean marks = false;
        for (long code : codes) {
            marks |= !ValueVector.isCode(code);
            least = ValueVector.isCode(code) ? Math.min(least, code) : least;
            greatest = Math.max(greatest, code);
        }
        size = codes.length;
        hasMarks = marks;
        base = least > greatest ? 0 : least - (marks ? MARKS.length : 0);
        long span = least > greatest ? MARKS.length : greatest - base;
        if (span > Integer.MAX_VALUE) {
            longs = new long[size];
            Arrays.setAll(longs, row -> difference(codes[row]));
        } else if (span > Character.MAX_VALUE) {
            ints = new int[size];
            Arrays.setAll(ints, row -> (int) difference(codes[row]));
        } else if (span > 0xff) {
            chars = new char[size];
            for (int row = 0; row < size; row++) {
                chars[row] = (char) difference(codes[row]);
            }
        } else if (span > 0) {
            bytes = new byte[size];
            for (int row = 0; row < size; row++) {
                bytes[row] = (byte) difference(codes[row]);
            }
        }
    }

    private long difference(long code) {
        return ValueVector.isCode(code) ? code - base : Arrays.binarySearch(MARKS, code);
    }

    public long heapBytes() {
        return 48 + bytes.length + 2L * chars.length + 4L * ints.length + 8L * longs.length;
    }

    /**
     * The codes of some rows.
     *
     * @param rows null for all
     */
    public long[] unpack(int @Nullable [] rows) {
        long[] codes = BatchArrays.unsetLongs(rows == null ? size : rows.length);
        if (bytes.length > 0) {
            for (int i = 0; i < codes.length; i++) {
                codes[i] = base + (bytes[rows == null ? i : rows[i]] & 0xff);
            }
        } else if (chars.length > 0) {
            for (int i = 0; i < codes.length; i++) {
                codes[i] = base + chars[rows == null ? i : rows[i]];
            }
        } else if (ints.length > 0) {
            for (int i = 0; i < codes.length; i++) {
                codes[i] = base + ints[rows == null ? i : rows[i]];
            }
        } else if (longs.length > 0) {
            for (int i = 0; i < codes.length; i++) {
                codes[i] = base + longs[rows == null ? i : rows[i]];
            }
        } else {
            Arrays.fill(codes, base);
        }
        for (int i = 0; hasMarks && i < codes.length; i++) {
            long difference = codes[i] - base;
            codes[i] = difference < MARKS.length ? MARKS[(int) difference] : codes[i];
        }
        return codes;
    }
}
