package io.partita.engine.api.item;

import java.math.BigDecimal;
import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** The elements of a long list of numbers, without an object for each. It has them as floats or as decimals, and derives the other form. Immutable. */
public final class NumberList extends AbstractList<AttributeValue> implements RandomAccess {

    /** Every long with a scale of up to this magnitude is a number of the data model. */
    public static final int MAX_SCALE = 100;

    /** The bytes of the heap for an element in both forms. */
    public static final int HEAP_BYTES = Float.BYTES + Long.BYTES + 1;

    private final int size;
    private final float @Nullable [] floats;

    /** A benign race: every thread derives equal decimals, whose fields are final. */
    private @Nullable Digits decimals;

    /** The numbers that {@link BigDecimal#valueOf(long, int)} makes. They have no trailing zeros. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Digits(long[] digits, byte[] scales) {}

    NumberList(float[] floats) {
        this.size = floats.length;
        this.floats = floats;
    }

    /** The numbers that {@link BigDecimal#valueOf(long, int)} makes, which are normalized. The arrays belong to it from here on. */
    public NumberList(long[] digits, byte[] scales) {
        this.size = digits.length;
        this.floats = null;
        this.decimals = new Digits(digits, scales);
    }

    private Digits decimals() {
        Digits known = decimals;
        if (known == null) {
            float[] given = Objects.requireNonNull(floats);
            long[] digits = new long[size];
            byte[] scales = new byte[size];
            for (int i = 0; i < size; i++) {
                BigDecimal number = Vectors.decimal(given[i]);
                digits[i] = Numbers.digits(number);
                scales[i] = (byte) number.scale();
                for (; digits[i] != 0 && digits[i] % 10 == 0; scales[i]--) {
                    digits[i] /= 10;
                }
            }
            known = new Digits(digits, scales);
            decimals = known;
        }
        return known;
    }

    /** The unscaled value of an element. */
    public long digits(int index) {
        return decimals().digits()[index];
    }

    public int scale(int index) {
        return decimals().scales()[index];
    }

    /** See {@link Vectors#floats}. */
    float @Nullable [] floats() {
        if (floats != null) {
            return floats;
        }
        Digits known = decimals();
        float[] nearest = new float[size];
        for (int i = 0; i < size; i++) {
            nearest[i] = Vectors.nearest(known.digits()[i], known.scales()[i]);
            if (Float.isInfinite(nearest[i])) {
                return null;
            }
        }
        return nearest;
    }

    @Override
    public AttributeValue get(int index) {
        return AttributeValue.of(BigDecimal.valueOf(digits(index), scale(index)));
    }

    @Override
    public int size() {
        return size;
    }
}
