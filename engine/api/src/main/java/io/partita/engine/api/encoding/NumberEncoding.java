package io.partita.engine.api.encoding;

import io.partita.engine.api.item.Numbers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * An exact number: its scale (a signed variable-length integer) shifted by one bit with, in the lowest, whether
 * its digits fit 64 bits; then the digits as a signed variable-length integer, or as the length and bytes of
 * their two's complement.
 */
final class NumberEncoding {
    static final long NOT_SHORT = Long.MIN_VALUE;

    /** The bytes of the two's complement of 38 nines. */
    private static final int MAX_DIGIT_BYTES = 16;

    /** Scales of the model lie between -125 and 167. */
    private static final int MAX_SCALE = 200;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long TOP_BITS = 0x8080808080808080L;

    private NumberEncoding() {}

    static void write(ByteWriter writer, BigDecimal number) {
        int scale = number.scale();
        if (Numbers.isShort(number)) {
            write(writer, Numbers.digits(number), scale);
        } else {
            writer.writeSigned(((long) scale << 1) | 1);
            writer.writeBytes(number.unscaledValue().toByteArray());
        }
    }

    /** Reads a number of up to 16 digits that fills a range of bytes, or returns null for any other bytes. */
    static @Nullable BigDecimal readShort(byte[] bytes, int from, int to) {
        long digits = shortDigits(bytes, from, to);
        return digits == NOT_SHORT ? null : BigDecimal.valueOf(digits, shortScale(bytes, from));
    }

    static int shortScale(byte[] bytes, int from) {
        return scaleAndForm(bytes[from]) >> 1;
    }

    private static int scaleAndForm(byte first) {
        return (first >>> 1) ^ -(first & 1);
    }

    /** Returns the unscaled value of such a number without a loop, or {@link #NOT_SHORT}. */
    static long shortDigits(byte[] bytes, int from, int to) {
        if (bytes[from] < 0 || (scaleAndForm(bytes[from]) & 1) != 0 || to - from > 1 + Long.BYTES || to < Long.BYTES) {
            return NOT_SHORT;
        }
        int otherBits = Byte.SIZE * (from + 1 + Long.BYTES - to);
        long digits = (long) WORDS.get(bytes, to - Long.BYTES) >>> otherBits;
        if ((digits & TOP_BITS) != TOP_BITS >>> otherBits >>> Byte.SIZE) {
            return NOT_SHORT;
        }
        // Joins the groups of seven bits in pairs, three times.
        digits = (digits & 0x007f007f007f007fL) | (digits & 0x7f007f007f007f00L) >>> 1;
        digits = (digits & 0x00003fff00003fffL) | (digits & 0x3fff00003fff0000L) >>> 2;
        digits = (digits & 0x000000000fffffffL) | (digits & 0x0fffffff00000000L) >>> 4;
        return (digits >>> 1) ^ -(digits & 1);
    }

    static BigDecimal read(ByteReader reader) {
        long scaleAndForm = reader.readSignedLong();
        long scale = scaleAndForm >> 1;
        if (Math.abs(scale) > MAX_SCALE) {
            throw reader.corrupt("a number in it has the scale " + scale);
        }
        if ((scaleAndForm & 1) == 0) {
            return BigDecimal.valueOf(reader.readSignedLong(), (int) scale);
        }
        byte[] digits = reader.readBytes();
        if (digits.length == 0 || digits.length > MAX_DIGIT_BYTES) {
            throw reader.corrupt("a number in it has " + digits.length + " bytes of digits");
        }
        return new BigDecimal(new BigInteger(digits), (int) scale);
    }

    static void write(ByteWriter writer, long digits, int scale) {
        writer.writeSigned((long) scale << 1);
        writer.writeSigned(digits);
    }
}
