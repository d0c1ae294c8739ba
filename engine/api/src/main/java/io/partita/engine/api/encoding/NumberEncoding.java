package io.partita.engine.api.encoding;

import io.partita.engine.api.item.Numbers;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * An exact number: its scale (a signed variable-length integer) shifted by one bit with, in the lowest, whether
 * its digits fit 64 bits; then the digits as a signed variable-length integer, or as the length and bytes of
 * their two's complement.
 */
final class NumberEncoding {
    /** The bytes of the two's complement of 38 nines. */
    private static final int MAX_DIGIT_BYTES = 16;

    /** Scales of the model lie between -125 and 167. */
    private static final int MAX_SCALE = 200;

    private NumberEncoding() {}

    static void write(ByteWriter writer, BigDecimal number) {
        int scale = number.scale();
        if (Numbers.isShort(number)) {
            writer.writeSigned((long) scale << 1);
            writer.writeSigned(Numbers.digits(number));
        } else {
            writer.writeSigned(((long) scale << 1) | 1);
            writer.writeBytes(number.unscaledValue().toByteArray());
        }
    }

    /** The number that at least two bytes are, if it has one byte of scale and at most eight of digits; otherwise null. */
    static @Nullable BigDecimal readShort(byte[] bytes, int from, int to) {
        int scaleAndForm = (bytes[from] >>> 1) ^ -(bytes[from] & 1);
        if (bytes[from] < 0 || (scaleAndForm & 1) != 0 || to - from > 1 + Long.BYTES || bytes[to - 1] < 0) {
            return null;
        }
        long digits = bytes[to - 1];
        for (int at = to - 2; at > from; at--) {
            if (bytes[at] >= 0) {
                return null;
            }
            digits = digits << 7 | (bytes[at] & 0x7f);
        }
        return BigDecimal.valueOf((digits >>> 1) ^ -(digits & 1), scaleAndForm >> 1);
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
}
