package io.partita.engine.api.encoding;

import io.partita.engine.api.item.NumberList;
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

    /** In a word that begins with a value: its type, and the bit that says whether its scale has a second byte. */
    private static final long TYPE_AND_LONG_SCALE = 0x80ff;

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
        return signedOf(digits);
    }

    /** Decodes a signed variable-length integer of up to eight bytes. It joins the groups of seven bits in pairs, three times. */
    private static long signedOf(long word) {
        long digits = (word & 0x007f007f007f007fL) | (word & 0x7f007f007f007f00L) >>> 1;
        digits = (digits & 0x00003fff00003fffL) | (digits & 0x3fff00003fff0000L) >>> 2;
        digits = (digits & 0x000000000fffffffL) | (digits & 0x0fffffff00000000L) >>> 4;
        return (digits >>> 1) ^ -(digits & 1);
    }

    /** Reads the elements of a list. It returns null, and reads nothing, unless all are numbers whose digits fit a long. */
    static @Nullable NumberList readList(ByteReader reader, int count) {
        int start = reader.position();
        long[] digits = new long[count];
        byte[] scales = new byte[count];
        for (int i = readWords(reader, digits, scales, 0); i < count; i = readWords(reader, digits, scales, i + 1)) {
            long scaleAndForm = reader.readByte() == ValueEncoding.NUMBER ? reader.readSignedLong() : 1;
            if ((scaleAndForm & 1) != 0 || Math.abs(scaleAndForm >> 1) > NumberList.MAX_SCALE) {
                reader.moveTo(start);
                return null;
            }
            scales[i] = (byte) (scaleAndForm >> 1);
            digits[i] = reader.readSignedLong();
        }
        return new NumberList(digits, scales);
    }

    /**
     * Reads elements for as long as one word holds the type, the scale and the digits of each, and returns the index of the next one. No branch
     * depends on their lengths, which vary at random in a vector.
     */
    private static int readWords(ByteReader reader, long[] digits, byte[] scales, int first) {
        byte[] bytes = reader.array();
        int last = reader.limit() - Long.BYTES;
        int at = reader.position();
        int index = first;
        for (; index < digits.length && at <= last; index++) {
            long word = (long) WORDS.get(bytes, at);
            long ends = ~word & TOP_BITS << Short.SIZE;
            int scaleAndForm = scaleAndForm((byte) (word >>> Byte.SIZE));
            if ((word & TYPE_AND_LONG_SCALE) != ValueEncoding.NUMBER || (scaleAndForm & 1) != 0 || ends == 0) {
                break;
            }
            scales[index] = (byte) (scaleAndForm >> 1);
            digits[index] = signedOf((word & (ends ^ (ends - 1))) >>> Short.SIZE);
            at += (Long.numberOfTrailingZeros(ends) >>> 3) + 1;
        }
        reader.moveTo(at);
        return index;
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
