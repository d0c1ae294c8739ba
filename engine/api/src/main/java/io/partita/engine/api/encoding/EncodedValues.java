package io.partita.engine.api.encoding;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.Numbers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stored bytes of many values, one behind the other. A value that is MISSING has none. Immutable. */
public final class EncodedValues {

    public static final long NO_DIGITS = NumberEncoding.NOT_SHORT;

    /** A long that has 1 in each of its bytes. */
    public static final long EACH_BYTE = 0x0101010101010101L;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** It stands before and behind the values, so that a long can be read at each of their bytes, in both directions. */
    private static final byte[] MARGIN = new byte[Long.BYTES];

    private final byte[] bytes;
    private final int[] starts;
    private final int longest;

    private static final class Builder {

        private final ByteWriter writer;
        private final int[] starts;
        private int size;
        private int longest;

        Builder(int values) {
            writer = new ByteWriter((values + 2) * Long.BYTES);
            starts = new int[values + 1];
            writer.copy(MARGIN, 0, MARGIN.length);
            starts[0] = writer.length();
        }

        void add(@Nullable AttributeValue value) {
            if (value != null) {
                ValueEncoding.write(writer, value);
            }
            endValue();
        }

        void add(byte[] item, int from, int length) {
            writer.copyFew(item, length == 0 ? 0 : from, length);
            endValue();
        }

        private void endValue() {
            longest = Math.max(longest, writer.length() - starts[size]);
            starts[++size] = writer.length();
        }

        EncodedValues build() {
            writer.copy(MARGIN, 0, MARGIN.length);
            return new EncodedValues(
                    writer.toByteArray(),
                    size + 1 == starts.length ? starts : Arrays.copyOf(starts, size + 1),
                    longest);
        }
    }

    private EncodedValues(byte[] bytes, int[] starts, int longest) {
        this.bytes = bytes;
        this.starts = starts;
        this.longest = longest;
    }

    /**
     * The bytes of some values.
     *
     * @throws io.partita.engine.api.error.StoreException VALIDATION if a value cannot be stored
     */
    public static EncodedValues of(List<@Nullable AttributeValue> values) {
        Builder builder = new Builder(values.size());
        values.forEach(builder::add);
        return builder.build();
    }

    /** Collects the values of some paths item by item, while each item is still in the processor's cache. It decodes no top-level value. */
    public static final class OfPaths {
        private final List<Path> paths;
        private final @Nullable ItemShape shape;
        private final int[] places;
        private final Builder[] columns;
        private final int[] starts;
        private final int[] lengths;

        /** Has room for so many items. */
        public OfPaths(List<Path> paths, int items) {
            List<Path> attributes = paths.stream().filter(Path::isTopLevel).toList();
            ItemShape named = new Projection(attributes, false).shape();
            this.paths = paths;
            this.shape = named;
            this.places = paths.stream()
                    .mapToInt(path -> named != null && path.isTopLevel() ? named.placeOf(path.attribute()) : -1)
                    .toArray();
            this.columns = paths.stream().map(path -> new Builder(items)).toArray(Builder[]::new);
            this.starts = new int[attributes.size()];
            this.lengths = new int[attributes.size()];
        }

        public void add(Item item) {
            byte[] stored = shape != null && item instanceof EncodedItem encoded
                    ? encoded.locate(shape, starts, lengths)
                    : null;
            for (int column = 0; column < columns.length; column++) {
                if (stored == null || places[column] < 0) {
                    columns[column].add(paths.get(column).in(item));
                } else {
                    columns[column].add(stored, starts[places[column]], lengths[places[column]]);
                }
            }
        }

        /** The values of each path. */
        public List<EncodedValues> build() {
            return Stream.of(columns).map(Builder::build).toList();
        }
    }

    /** For each of some paths its values in some items. */
    public static List<EncodedValues> of(List<Item> items, List<Path> paths) {
        OfPaths values = new OfPaths(paths, items.size());
        items.forEach(values::add);
        return values.build();
    }

    public int size() {
        return starts.length - 1;
    }

    public long heapBytes() {
        return bytes.length + (long) Integer.BYTES * starts.length;
    }

    /** The array itself. */
    public byte[] bytes() {
        return bytes;
    }

    public int length(int row) {
        return starts[row + 1] - starts[row];
    }

    public int longest() {
        return longest;
    }

    public int end(int row) {
        return starts[row + 1];
    }

    public @Nullable AttributeValue value(int row) {
        return length(row) == 0 ? null : ValueEncoding.readWhole(bytes, starts[row], length(row));
    }

    public boolean isNull(int row) {
        return length(row) == 1 && bytes[starts[row]] == ValueEncoding.NULL;
    }

    public boolean isText(int row) {
        return length(row) >= 2 && bytes[starts[row]] == ValueEncoding.STRING;
    }

    /** Where the bytes of a text begin, behind its type and its length. */
    public int textStart(int row) {
        int at = starts[row] + 1;
        while (bytes[at] < 0) {
            at++;
        }
        return at + 1;
    }

    /** Whether a value is a number whose scale has one byte. */
    public boolean isNumber(int row) {
        return length(row) >= 3 && bytes[starts[row]] == ValueEncoding.NUMBER && bytes[starts[row] + 1] >= 0;
    }

    public int scale(int row) {
        return NumberEncoding.shortScale(bytes, starts[row] + 1);
    }

    /** The unscaled value of such a number, or {@link #NO_DIGITS} for a long one and for any other value. */
    public long digits(int row) {
        if (!isNumber(row)) {
            return NO_DIGITS;
        }
        long digits = NumberEncoding.shortDigits(bytes, starts[row] + 1, end(row));
        return digits == NO_DIGITS && value(row) instanceof NumberValue number && Numbers.isShort(number.value())
                ? Numbers.digits(number.value())
                : digits;
    }

    /** Eight bytes of a value, as if zeros followed it. */
    public long word(int row, int number) {
        int left = length(row) - number * Long.BYTES;
        if (left <= 0) {
            return 0;
        }
        return wordAt(bytes, starts[row] + number * Long.BYTES)
                & (-1L >>> (Byte.SIZE * Math.max(0, Long.BYTES - left)));
    }

    /** Eight bytes of an array, the first one lowest. */
    public static long wordAt(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }
}
