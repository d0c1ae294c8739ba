package io.partita.engine.api.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One value for each row of a batch, as a code. Only its maker changes it. */
public final class ValueVector implements ValueSource {

    /** Stands for a value that has no code, and is neither NULL nor MISSING. The vector keeps it aside. */
    public static final long OTHER = Long.MIN_VALUE;

    /** Their order makes the lesser of two operands the result of a strict operation. */
    public static final long MISSING = OTHER + (1L << 8);

    public static final long NULL = OTHER + (2L << 8);

    private final long[] codes;
    private final Coding coding;
    private @Nullable AttributeValue @Nullable [] others;

    public ValueVector(long[] codes, Coding coding) {
        this(codes, coding, null);
    }

    ValueVector(long[] codes, Coding coding, @Nullable AttributeValue @Nullable [] others) {
        this.codes = codes;
        this.coding = coding;
        this.others = others;
    }

    /** Whether the coding has a value for it. */
    public static boolean isCode(long code) {
        return code > NULL;
    }

    /** Whether it stands for a value that is neither NULL nor MISSING. */
    public static boolean isKnown(long code) {
        return code > NULL || code == OTHER;
    }

    static long code(@Nullable AttributeValue value, Coding coding) {
        return value == null ? MISSING : value == NullValue.NULL ? NULL : coding.code(value);
    }

    /** The array itself. */
    public long[] codes() {
        return codes;
    }

    public Coding coding() {
        return coding;
    }

    public int size() {
        return codes.length;
    }

    /** The value of a row, or null for MISSING. */
    public @Nullable AttributeValue value(int row) {
        long code = codes[row];
        if (isCode(code)) {
            return coding.value(code);
        }
        return code == NULL ? NullValue.NULL : code == MISSING ? null : Objects.requireNonNull(others)[row];
    }

    public void set(int row, @Nullable AttributeValue value) {
        codes[row] = code(value, coding);
        if (codes[row] == OTHER) {
            others = others == null ? new AttributeValue[codes.length] : others;
            others[row] = value;
        }
    }

    @Override
    public ValueVector vector(int @Nullable [] rows) {
        if (rows == null) {
            return this;
        }
        long[] some = BatchArrays.unsetLongs(rows.length);
        for (int i = 0; i < rows.length; i++) {
            some[i] = codes[rows[i]];
        }
        return new ValueVector(some, coding, among(others, rows));
    }

    static @Nullable AttributeValue @Nullable [] among(
            @Nullable AttributeValue @Nullable [] values, int @Nullable [] rows) {
        if (values == null || rows == null) {
            return values;
        }
        @Nullable AttributeValue[] some = new AttributeValue[rows.length];
        Arrays.setAll(some, i -> values[rows[i]]);
        return some;
    }

    /** For each row 1 if it is true, 0 if it is false, and otherwise something that is no code. The array must not be changed. */
    public long[] truths() {
        if (WordCoding.TRUTH.equals(coding)) {
            return codes;
        }
        long[] truths = BatchArrays.unsetLongs(codes.length);
        Arrays.setAll(truths, row -> code(value(row), WordCoding.TRUTH));
        return truths;
    }

    /** The rows that have a code. */
    public static int[] rowsWith(long[] codes, long code) {
        return rows(codes, code, 1);
    }

    public static int[] rowsWithout(long[] codes, long code) {
        return rows(codes, code, 0);
    }

    /** No branch depends on a row, so it is as fast where half of them qualify. */
    private static int[] rows(long[] codes, long code, int ifEqual) {
        int[] rows = BatchArrays.unsetInts(codes.length);
        int count = 0;
        for (int row = 0; row < codes.length; row++) {
            long difference = codes[row] ^ code;
            rows[count] = row;
            count += (int) ((difference | -difference) >>> (Long.SIZE - 1)) ^ ifEqual;
        }
        return BatchArrays.first(rows, count);
    }

    public static boolean has(long[] codes, long code) {
        for (long each : codes) {
            if (each == code) {
                return true;
            }
        }
        return false;
    }
}
