package io.partita.planner.queries.memory;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinarySetValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberSetValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringSetValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.Numbers;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Values as bytes, which take a fraction of the heap that objects do. Only the process that packed them reads them, so
 * the format has no version. Unlike the encodings of stores it keeps what no item may hold: MISSING, and strings with
 * half a surrogate pair.
 */
public final class PackedValues {
    private static final AttributeType[] TYPES = AttributeType.values();
    private static final int MISSING = TYPES.length;
    private static final int MAX_COUNT_BYTES = 5;
    private static final int INT_DIGITS = 9;

    private byte[] bytes;
    private int position;

    /** Writes rows into the bytes and beyond them, or reads those that they hold. */
    public PackedValues(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Appends an item, a tuple or a packed row. */
    public void put(Row row) {
        if (row instanceof PackedRow packed) {
            reserve(packed.bytes().length);
            System.arraycopy(packed.bytes(), 0, bytes, position, packed.bytes().length);
            position += packed.bytes().length;
        } else if (row instanceof Tuple tuple) {
            putCount(tuple.width() + 1);
            for (AttributeValue value : tuple.values()) {
                putValue(value);
            }
        } else {
            putCount(0);
            putEntries(((ItemRow) row).item().attributes());
        }
    }

    /** Reads the next row. */
    public Row take() {
        int width = takeCount() - 1;
        if (width < 0) {
            return new ItemRow(Item.of(takeEntries()));
        }
        @Nullable AttributeValue[] values = new AttributeValue[width];
        for (int i = 0; i < width; i++) {
            values[i] = takeValue();
        }
        return new Tuple(values);
    }

    /** How many bytes were written or read. */
    public int length() {
        return position;
    }

    /** Returns what was written, and begins again. */
    public byte[] finish() {
        byte[] written = Arrays.copyOf(bytes, position);
        position = 0;
        return written;
    }

    /** The bytes of the values, among which null is MISSING. */
    public static byte[] pack(List<? extends @Nullable AttributeValue> values) {
        PackedValues packed = new PackedValues(new byte[64 + Long.BYTES * values.size()]);
        packed.putAll(values, packed::putValue);
        return Arrays.copyOf(packed.bytes, packed.position);
    }

    /** The values that {@link #pack} made the bytes of. */
    public static List<@Nullable AttributeValue> unpack(byte[] bytes) {
        PackedValues packed = new PackedValues(bytes);
        return packed.takeAll(packed::takeValue);
    }

    @SuppressWarnings("EnumOrdinal") // The bytes never leave the process.
    private void putValue(@Nullable AttributeValue value) {
        if (value == null) {
            putCount(MISSING);
            return;
        }
        AttributeType type = value.type();
        putCount(type.ordinal());
        switch (type) {
            case NULL -> {}
            case BOOL -> putCount(((BooleanValue) value).value() ? 1 : 0);
            case S -> putText(((StringValue) value).value());
            case N -> putNumber(((NumberValue) value).value());
            case B -> putBytes(((BinaryValue) value).bytes());
            case L -> putAll(((ListValue) value).elements(), this::putValue);
            case SS -> putAll(((StringSetValue) value).elements(), this::putText);
            case NS -> putAll(((NumberSetValue) value).elements(), this::putNumber);
            case BS -> putAll(((BinarySetValue) value).elements(), element -> putBytes(element.bytes()));
            case M -> putEntries(((MapValue) value).entries());
        }
    }

    private void putEntries(Map<String, AttributeValue> entries) {
        putAll(entries.entrySet(), entry -> {
            putText(entry.getKey());
            putValue(entry.getValue());
        });
    }

    private @Nullable AttributeValue takeValue() {
        int type = takeCount();
        if (type == MISSING) {
            return null;
        }
        return switch (TYPES[type]) {
            case NULL -> AttributeValue.nullValue();
            case BOOL -> AttributeValue.of(takeCount() == 1);
            case S -> AttributeValue.of(takeText());
            case N -> AttributeValue.of(takeNumber());
            case B -> AttributeValue.of(takeBytes());
            case L -> new ListValue(takeAll(() -> Objects.requireNonNull(takeValue())));
            case SS -> StringSetValue.of(takeAll(this::takeText));
            case NS -> NumberSetValue.of(takeAll(this::takeNumber));
            case BS -> BinarySetValue.of(takeAll(() -> new BinaryValue(takeBytes())));
            case M -> AttributeValue.of(takeEntries());
        };
    }

    private Map<String, AttributeValue> takeEntries() {
        Map<String, AttributeValue> entries = new LinkedHashMap<>();
        for (int left = takeCount(); left > 0; left--) {
            entries.put(takeText(), Objects.requireNonNull(takeValue()));
        }
        return entries;
    }

    private <T extends @Nullable Object> void putAll(Collection<T> elements, Consumer<T> put) {
        putCount(elements.size());
        elements.forEach(put);
    }

    private <T extends @Nullable Object> List<T> takeAll(Supplier<T> take) {
        int count = takeCount();
        List<T> elements = new ArrayList<>(count);
        while (elements.size() < count) {
            elements.add(take.get());
        }
        return elements;
    }

    /** The lowest bit of the length says whether the characters need more than a byte each. */
    private void putText(String text) {
        int start = position;
        int length = text.length();
        putCount(length << 1);
        reserve(length);
        int bits = 0;
        for (int i = 0; i < length; i++) {
            char character = text.charAt(i);
            bits |= character;
            bytes[position + i] = (byte) character;
        }
        if (bits <= 0xff) {
            position += length;
            return;
        }
        bytes[start] |= 1;
        for (int i = 0; i < length; i++) {
            putCount(text.charAt(i));
        }
    }

    private String takeText() {
        int head = takeCount();
        int length = head >>> 1;
        if ((head & 1) == 0) {
            position += length;
            return new String(bytes, position - length, length, StandardCharsets.ISO_8859_1);
        }
        char[] text = new char[length];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) takeCount();
        }
        return new String(text);
    }

    private void putNumber(BigDecimal number) {
        boolean isSmall = number.precision() <= INT_DIGITS;
        putCount(number.scale() << 1 | (isSmall ? 1 : 0));
        if (isSmall) {
            putCount((int) Numbers.digits(number));
        } else {
            putBytes(number.unscaledValue().toByteArray());
        }
    }

    private BigDecimal takeNumber() {
        int head = takeCount();
        int scale = head >> 1;
        if ((head & 1) == 1) {
            return BigDecimal.valueOf(takeCount(), scale);
        }
        BigInteger digits = new BigInteger(takeBytes());
        return digits.bitLength() < Long.SIZE
                ? BigDecimal.valueOf(digits.longValue(), scale)
                : new BigDecimal(digits, scale);
    }

    private void putBytes(byte[] value) {
        putCount(value.length);
        reserve(value.length);
        System.arraycopy(value, 0, bytes, position, value.length);
        position += value.length;
    }

    private byte[] takeBytes() {
        int length = takeCount();
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Seven bits a byte, the lowest first; all bytes but the last are negative. */
    private void putCount(int count) {
        reserve(MAX_COUNT_BYTES);
        int left = count;
        for (; left >>> 7 != 0; left >>>= 7) {
            bytes[position++] = (byte) (left | 0x80);
        }
        bytes[position++] = (byte) left;
    }

    private int takeCount() {
        int count = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[position++];
            count |= (next & 0x7f) << shift;
            if (next >= 0) {
                return count;
            }
        }
    }

    private void reserve(int more) {
        if (more > bytes.length - position) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, position + more));
        }
    }
}
