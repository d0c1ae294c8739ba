package io.partita.engine.api.item;

import java.math.BigDecimal;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Vectors of 32-bit floats, which items hold as lists of numbers. */
public final class Vectors {

    /** Powers of ten up to this one are exact doubles. */
    private static final int EXACT_POWERS = 22;

    private static final double[] POWERS = IntStream.rangeClosed(-EXACT_POWERS, EXACT_POWERS)
            .mapToDouble(power -> Double.parseDouble("1e" + power))
            .toArray();

    /** The bits of a double that a float lacks. */
    private static final int LOST_BITS = (1 << 29) - 1;

    /** More than the error of the product of some digits and a power, in units of its last bit. */
    private static final int PRODUCT_ERROR = 8;

    /** Every decimal of so many digits survives the way through a float. */
    private static final int SAFE_DIGITS = 6;

    /** So many digits tell all floats apart. */
    private static final int MOST_DIGITS = 9;

    private Vectors() {}

    /**
     * The list of the shortest decimals that stand for some floats. The array belongs to it from here on.
     *
     * @throws IllegalArgumentException if one is NaN or infinite
     */
    public static AttributeValue of(float[] floats) {
        for (float each : floats) {
            if (!Float.isFinite(each)) {
                throw new IllegalArgumentException(
                        (Float.isNaN(each) ? "NaN" : "an infinite value") + " is not allowed in a vector");
            }
        }
        return new AttributeValue.ListValue(new NumberList(floats));
    }

    /** The floats of a list, which the caller must not change. Returns null unless it has only numbers within the range of a float. */
    public static float @Nullable [] floats(@Nullable AttributeValue value) {
        if (!(value instanceof AttributeValue.ListValue list)) {
            return null;
        } else if (list.elements() instanceof NumberList numbers) {
            return numbers.floats();
        }
        float[] floats = new float[list.elements().size()];
        for (int i = 0; i < floats.length; i++) {
            floats[i] = list.elements().get(i) instanceof AttributeValue.NumberValue number
                    ? nearest(number.value())
                    : Float.NaN;
            if (!Float.isFinite(floats[i])) {
                return null;
            }
        }
        return floats;
    }

    /** The float of a number, which is infinite beyond their range. {@link BigDecimal#floatValue} would parse the text of most numbers. */
    public static float nearest(BigDecimal number) {
        return Numbers.isShort(number) ? nearest(Numbers.digits(number), number.scale()) : number.floatValue();
    }

    /** The same of the number that {@link BigDecimal#valueOf(long, int)} makes. */
    public static float nearest(long digits, int scale) {
        if (scale >= -EXACT_POWERS && scale <= EXACT_POWERS) {
            // A product takes half the time of a quotient. Its error counts only if it lies between two floats.
            double product = (double) digits * power(-scale);
            int fromMiddle = ((int) Double.doubleToRawLongBits(product) & LOST_BITS) - LOST_BITS / 2;
            if (Math.abs(fromMiddle) > PRODUCT_ERROR) {
                return (float) product;
            }
        }
        return Float.parseFloat(digits + "e" + -(long) scale);
    }

    private static double power(int exponent) {
        return POWERS[EXACT_POWERS + exponent];
    }

    /** The shortest decimal of which {@link #nearest} makes a finite float. */
    public static BigDecimal decimal(float value) {
        if (Math.abs(value) < power(SAFE_DIGITS) && value == (float) (int) value) {
            return BigDecimal.valueOf((int) value);
        }
        int first = (int) Math.floor(Math.log10(Math.abs(value)));
        for (int length = SAFE_DIGITS; length <= MOST_DIGITS; length++) {
            int scale = length - 1 - first;
            long digits = Math.round(
                    value * (scale >= 0 && scale <= EXACT_POWERS ? power(scale) : StrictMath.pow(10, scale)));
            if (nearest(digits, scale) == value) {
                return BigDecimal.valueOf(digits, scale);
            }
        }
        return new BigDecimal(Float.toString(value));
    }
}
