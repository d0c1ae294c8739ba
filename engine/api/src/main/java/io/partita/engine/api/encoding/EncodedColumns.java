package io.partita.engine.api.encoding;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.Numbers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Reads attributes of one stored item after another as primitive values, without allocating. For one thread. */
public final class EncodedColumns {
    /** A fixed-point number counts units of this decimal place, unless a scale is given. */
    public static final int SCALE = 4;

    /** Fixed-point numbers are less than this in magnitude, so that the sum of two never overflows. */
    public static final long BOUND = 1_000_000_000_000_000_000L;

    public static final int MOST_DIGITS = 18;

    public static final long NOT_FIXED = DateDigits.NONE;

    /** The number of words that {@link #copyWords} writes. */
    public static final int WORDS = 3;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long[] POWERS =
            LongStream.iterate(1, power -> 10 * power).limit(MOST_DIGITS + 1).toArray();

    private final ItemShape shape;
    private final int[] starts;
    private final int[] lengths;
    private byte[] bytes = {};

    public EncodedColumns(ItemShape shape) {
        this.shape = shape;
        this.starts = new int[shape.size()];
        this.lengths = new int[shape.size()];
    }

    public ItemShape shape() {
        return shape;
    }

    /** Returns false if the item has to be decoded, because it is not encoded or has an unusual directory. */
    public boolean moveTo(Item item) {
        if (item instanceof EncodedItem encoded && encoded.locate(shape, starts, lengths)) {
            bytes = encoded.bytes();
            return true;
        }
        return false;
    }

    /** Whether the attribute at a place of the shape is absent or NULL. */
    public boolean isNull(int place) {
        return lengths[place] == 0 || bytes[starts[place]] == ValueEncoding.NULL;
    }

    /** Returns a number in fixed point, or {@link #NOT_FIXED} for another type and for a number that does not fit exactly. */
    public long fixedPoint(int place) {
        return fixedPoint(place, SCALE);
    }

    /** The same in units of another decimal place. */
    public long fixedPoint(int place, int scale) {
        long digits = digits(place);
        return digits == NumberEncoding.NOT_SHORT
                ? NOT_FIXED
                : fixedPoint(digits, NumberEncoding.shortScale(bytes, starts[place] + 1), scale);
    }

    /** The decimal places of a number that may fit a fixed point; 0 for any other value. */
    public int scale(int place) {
        return digits(place) == NumberEncoding.NOT_SHORT ? 0 : NumberEncoding.shortScale(bytes, starts[place] + 1);
    }

    private long digits(int place) {
        int start = starts[place];
        return lengths[place] < 3 || bytes[start] != ValueEncoding.NUMBER
                ? NumberEncoding.NOT_SHORT
                : NumberEncoding.shortDigits(bytes, start + 1, start + lengths[place]);
    }

    /** Converts a decoded value likewise. */
    public static long fixedPoint(AttributeValue value) {
        return fixedPoint(value, SCALE);
    }

    public static long fixedPoint(AttributeValue value, int scale) {
        return value instanceof AttributeValue.NumberValue number && Numbers.isShort(number.value())
                ? fixedPoint(Numbers.digits(number.value()), number.value().scale(), scale)
                : NOT_FIXED;
    }

    /** Converts a number from one scale to a greater one. */
    public static long fixedPoint(long digits, int from, int to) {
        int zeros = to - from;
        return zeros >= 0 && zeros < POWERS.length && Math.abs(digits) < POWERS[POWERS.length - 1 - zeros]
                ? digits * POWERS[zeros]
                : NOT_FIXED;
    }

    public boolean isText(int place) {
        return lengths[place] >= 2 && bytes[starts[place]] == ValueEncoding.STRING;
    }

    /** Where the bytes of a text begin, behind its tag and its length. */
    private int textStart(int place) {
        int at = starts[place] + 1;
        while (bytes[at] < 0) {
            at++;
        }
        return at + 1;
    }

    /** Compares a text with another one in UTF-8. */
    public int compareText(int place, byte[] other) {
        return Arrays.compareUnsigned(bytes, textStart(place), starts[place] + lengths[place], other, 0, other.length);
    }

    /** Whether a text begins with the first part, ends with the last one, and has the others between them. All are in UTF-8. */
    public boolean hasParts(int place, byte[][] parts) {
        int at = textStart(place);
        byte[] last = parts[parts.length - 1];
        int end = starts[place] + lengths[place] - last.length;
        if (at + parts[0].length > end || !hasAt(at, parts[0]) || !hasAt(end, last)) {
            return false;
        }
        at += parts[0].length;
        for (int i = 1; i < parts.length - 1 && at <= end; i++) {
            at = find(parts[i], at, end - parts[i].length) + parts[i].length;
        }
        return at <= end;
    }

    /** The first position of a part from one position up to another, or a later one if there is none. */
    private int find(byte[] part, int first, int last) {
        if (part.length == 0) {
            return first;
        }
        byte[] text = bytes;
        byte initial = part[0];
        for (int at = first; at <= last; at++) {
            if (text[at] == initial && hasAt(at, part)) {
                return at;
            }
        }
        return Math.max(first, last + 1);
    }

    private boolean hasAt(int at, byte[] part) {
        int equal = 0;
        while (equal < part.length && bytes[at + equal] == part[equal]) {
            equal++;
        }
        return equal == part.length;
    }

    /** Returns a date such as {@code 2024-05-17} as 20240517, or {@link #NOT_FIXED} for any other value, and for a leap day. */
    public long date(int place) {
        int at = starts[place] + 2;
        return lengths[place] == 2 + DateDigits.LENGTH && isText(place)
                ? DateDigits.of((long) LONGS.get(bytes, at), bytes[at + Long.BYTES], bytes[at + Long.BYTES + 1])
                : NOT_FIXED;
    }

    /** Copies the bytes of a value, padded with zeros, or returns false if they are too many. Values with the same words are equal. */
    public boolean copyWords(int place, long[] target, int at) {
        int left = lengths[place];
        if (left > WORDS * Long.BYTES) {
            return false;
        }
        for (int word = 0, end = starts[place]; word < WORDS; word++) {
            int count = Math.min(left, Long.BYTES);
            end += count;
            left -= count;
            // The word ends with the value, because the header and the directory precede it, and nothing need follow.
            target[at + word] =
                    count == 0 ? 0 : (long) LONGS.get(bytes, end - Long.BYTES) >>> (Byte.SIZE * (Long.BYTES - count));
        }
        return true;
    }
}
