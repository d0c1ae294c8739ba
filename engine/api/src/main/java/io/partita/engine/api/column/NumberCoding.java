package io.partita.engine.api.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Numbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.stream.LongStream;

/** Numbers in fixed point. A code counts units of a decimal place, and is less than {@link #BOUND} in magnitude. */
public record NumberCoding(int scale) implements Coding {

    /** So the sum of two codes never overflows. */
    public static final long BOUND = 1_000_000_000_000_000_000L;

    public static final int MOST_DIGITS = 18;

    private static final long[] POWERS =
            LongStream.iterate(1, power -> 10 * power).limit(MOST_DIGITS + 1).toArray();

    public static long power(int zeros) {
        return POWERS[zeros];
    }

    @Override
    public AttributeValue value(long code) {
        return AttributeValue.of(BigDecimal.valueOf(code, scale));
    }

    @Override
    public long code(AttributeValue value) {
        return value instanceof NumberValue number && Numbers.isShort(number.value())
                ? code(Numbers.digits(number.value()), number.value().scale())
                : ValueVector.OTHER;
    }

    /** The code of a number that counts the units of another place. */
    public long code(long digits, int itsScale) {
        int zeros = scale - itsScale;
        return zeros >= 0 && zeros <= MOST_DIGITS && Math.abs(digits) < POWERS[MOST_DIGITS - zeros]
                ? digits * POWERS[zeros]
                : ValueVector.OTHER;
    }

    /** The codes of a vector of numbers in this coding, whose scale is not less. The array must not be changed. */
    public long[] codesOf(ValueVector numbers) {
        int itsScale = ((NumberCoding) numbers.coding()).scale;
        long[] own = numbers.codes();
        if (itsScale == scale) {
            return own;
        }
        long[] codes = BatchArrays.longs(own.length);
        for (int row = 0; row < codes.length; row++) {
            codes[row] = ValueVector.isCode(own[row]) ? code(own[row], itsScale) : own[row];
        }
        return codes;
    }

    public NumberCoding finer(NumberCoding other) {
        return other.scale > scale ? other : this;
    }

    @Override
    public boolean isOrdered() {
        return true;
    }

    @Override
    public long firstFrom(AttributeValue value, boolean isGreater) {
        if (!(value instanceof NumberValue number)) {
            return ValueVector.OTHER;
        }
        BigDecimal units = number.value()
                .movePointRight(scale)
                .min(BigDecimal.valueOf(BOUND))
                .max(BigDecimal.valueOf(-BOUND));
        return units.setScale(0, isGreater ? RoundingMode.FLOOR : RoundingMode.CEILING)
                        .longValue()
                + (isGreater ? 1 : 0);
    }
}
