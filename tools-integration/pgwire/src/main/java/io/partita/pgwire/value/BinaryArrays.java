package io.partita.pgwire.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.SqlType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The binary format of arrays: the count of dimensions, a flag for NULL, the type, the length and first index of each dimension, and the elements. */
final class BinaryArrays {
    private static final int MOST_DIMENSIONS = 6;
    private static final int FIRST_USER_OID = 16_384;
    private static final int MOST_ELEMENTS = 100_000;

    /** Converts one element. */
    @FunctionalInterface
    interface ElementConversion<A, B extends @Nullable Object> {
        B apply(A element) throws SQLException;
    }

    private BinaryArrays() {}

    static byte[] write(
            AttributeValue array, WireType type, ElementConversion<AttributeValue, byte @Nullable []> conversion)
            throws SQLException {
        List<Integer> all = ArrayText.lengths(array);
        // A list within an array of JSON is an element.
        List<Integer> lengths =
                type.sqlType() == SqlType.JSON ? all.stream().limit(1).toList() : all;
        List<AttributeValue> elements = lengths.isEmpty() ? List.of() : List.of(array);
        for (int length : lengths) {
            elements =
                    elements.stream().flatMap(inner -> elements(inner, length)).toList();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        IntConsumer int32 = number -> bytes.writeBytes(
                ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        IntStream.of(
                        lengths.size(),
                        elements.stream().allMatch(Truth::isKnown) ? 0 : 1,
                        type.element().oid())
                .forEach(int32);
        lengths.forEach(length -> IntStream.of(length, 1).forEach(int32));
        for (AttributeValue element : elements) {
            byte[] value = conversion.apply(element);
            int32.accept(value == null ? -1 : value.length);
            if (value != null) {
                bytes.writeBytes(value);
            }
        }
        return bytes.toByteArray();
    }

    private static Stream<AttributeValue> elements(AttributeValue array, int length) {
        BinaryValues.require(array instanceof AttributeValue.ListValue list
                && list.elements().size() == length);
        return ((AttributeValue.ListValue) array).elements().stream();
    }

    /** Enums and CITEXT travel as text, and have other OIDs in each PostgreSQL. */
    private static boolean isOfElements(int oid, WireType type) {
        return oid == type.element().oid()
                || (Integer.toUnsignedLong(oid) >= FIRST_USER_OID && type.base().category() == 'S');
    }

    /** Whether the header of an array names the elements of a type. */
    static boolean isOf(byte[] value, WireType type) {
        return value.length >= 3 * Integer.BYTES
                && isOfElements(ByteBuffer.wrap(value).getInt(2 * Integer.BYTES), type);
    }

    static AttributeValue read(byte[] value, WireType type, ElementConversion<byte[], AttributeValue> conversion)
            throws SQLException {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        int dimensions = bytes.getInt();
        bytes.getInt();
        BinaryValues.require(dimensions >= 0 && dimensions <= MOST_DIMENSIONS && isOfElements(bytes.getInt(), type));
        List<Integer> lengths = new ArrayList<>();
        long count = Math.min(dimensions, 1);
        for (int i = 0; i < dimensions; i++) {
            lengths.add(bytes.getInt());
            bytes.getInt();
            count *= lengths.get(i);
            BinaryValues.require(count >= 0 && count <= value.length);
            if (count > MOST_ELEMENTS) {
                throw WireError.LIMIT_EXCEEDED.of(
                        "a binary array has at most " + MOST_ELEMENTS + " elements; send fewer at a time");
            }
        }
        AttributeValue array = read(bytes, count == 0 ? List.of(0) : lengths, conversion);
        BinaryValues.require(!bytes.hasRemaining());
        return array;
    }

    private static AttributeValue read(
            ByteBuffer bytes, List<Integer> lengths, ElementConversion<byte[], AttributeValue> conversion)
            throws SQLException {
        if (lengths.isEmpty()) {
            int length = bytes.getInt();
            return length == -1 ? AttributeValue.nullValue() : conversion.apply(BinaryValues.take(bytes, length));
        }
        List<AttributeValue> elements = new ArrayList<>();
        for (int i = 0; i < lengths.get(0); i++) {
            elements.add(read(bytes, lengths.subList(1, lengths.size()), conversion));
        }
        return AttributeValue.of(elements);
    }
}
