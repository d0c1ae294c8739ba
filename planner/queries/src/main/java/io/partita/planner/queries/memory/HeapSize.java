package io.partita.planner.queries.memory;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinarySetValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberSetValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringSetValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.NumberList;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the bytes that values and rows occupy on the heap of a 64-bit JVM with compressed references. A value that
 * several rows share counts for each of them.
 */
public final class HeapSize {
    /** An object with one reference, or an empty array. */
    private static final int OBJECT = 16;

    private static final int REFERENCE = 4;
    private static final int STRING = 24;

    private static final int DECIMAL = 40;
    private static final int BIG_INTEGER = 72;
    private static final int LONG_DIGITS = 18;
    private static final int SHORT_TEXT = 32;

    /** With the unmodifiable wrapper and the views. */
    private static final int LIST = 48;

    private static final int HASH_TABLE = 144;
    private static final int HASH_ENTRY = 48;

    private HeapSize() {}

    public static long of(Row row) {
        if (row instanceof Tuple tuple) {
            return OBJECT + of(tuple.values());
        } else if (row instanceof PackedRow packed) {
            return OBJECT + array(packed.bytes().length);
        }
        return OBJECT + of(((ItemRow) row).item());
    }

    /** Decodes an item that is still encoded, and then counts both forms. */
    public static long of(Item item) {
        return OBJECT + map(item.attributes()) + (ItemEncoding.isEncoded(item) ? item.sizeBytes() : 0);
    }

    /** The array and its values. */
    public static long of(@Nullable AttributeValue[] values) {
        long size = references(values.length);
        for (AttributeValue value : values) {
            size += of(value);
        }
        return size;
    }

    public static long of(@Nullable AttributeValue value) {
        if (value == null) {
            return 0;
        }
        return switch (value.type()) {
            case BOOL, NULL -> 0;
            case S -> OBJECT + text(((StringValue) value).value());
            case N -> OBJECT + number(((NumberValue) value).value());
            case B -> OBJECT + array(((BinaryValue) value).bytes().length);
            case M -> OBJECT + map(((MapValue) value).entries());
            case L -> 2 * OBJECT + LIST + elements(((ListValue) value).elements());
            case SS -> HASH_TABLE + sum(((StringSetValue) value).elements(), HASH_ENTRY, HeapSize::text);
            case NS -> HASH_TABLE + sum(((NumberSetValue) value).elements(), HASH_ENTRY, HeapSize::number);
            case BS -> HASH_TABLE + sum(((BinarySetValue) value).elements(), HASH_ENTRY, HeapSize::of);
        };
    }

    /** An array of values computed from a row, without the values that are columns of the row. */
    public static long beside(Row row, @Nullable AttributeValue[] values) {
        long size = references(values.length);
        for (AttributeValue value : values) {
            size += beside(row, value);
        }
        return size;
    }

    /** A value computed from a row; nothing if it is a column of the row. */
    @SuppressWarnings("ReferenceEquality")
    public static long beside(Row row, @Nullable AttributeValue value) {
        if (row instanceof Tuple tuple) {
            for (AttributeValue column : tuple.values()) {
                if (column == value) {
                    return 0;
                }
            }
        }
        return of(value);
    }

    /** An array of so many references, without what they refer to. */
    public static long references(int count) {
        return array((long) REFERENCE * count);
    }

    private static long elements(List<AttributeValue> elements) {
        return elements instanceof NumberList
                ? (long) NumberList.HEAP_BYTES * elements.size()
                : sum(elements, REFERENCE, HeapSize::of);
    }

    private static long map(Map<String, AttributeValue> entries) {
        return HASH_TABLE + sum(entries.entrySet(), HASH_ENTRY, entry -> text(entry.getKey()) + of(entry.getValue()));
    }

    private static <T> long sum(Collection<T> elements, int overhead, ToLongFunction<T> size) {
        long sum = 0;
        for (T element : elements) {
            sum += overhead + size.applyAsLong(element);
        }
        return sum;
    }

    /** A string has one byte for each char, unless a char needs two. */
    private static long text(String text) {
        return STRING + array((isCompact(text) ? 1L : 2L) * text.length());
    }

    private static boolean isCompact(String text) {
        if (text.length() > SHORT_TEXT) {
            // The JDK knows the number of code points without counting only if it holds a byte for each character.
            return text.codePoints().spliterator().getExactSizeIfKnown() >= 0;
        }
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            bits |= text.charAt(i);
        }
        return bits <= 0xff;
    }

    private static long number(BigDecimal number) {
        return number.precision() > LONG_DIGITS ? DECIMAL + BIG_INTEGER : DECIMAL;
    }

    private static long array(long bytes) {
        return OBJECT + ((bytes + 7) & -8);
    }
}
