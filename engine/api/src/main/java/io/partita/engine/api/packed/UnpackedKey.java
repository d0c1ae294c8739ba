package io.partita.engine.api.packed;

import io.partita.engine.api.item.AttributeValue;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the columns of a primary key back from their {@link PackedBytes}. */
public final class UnpackedKey {
    private UnpackedKey() {}

    /** Returns the values in their order, or none if they do not pack into this key: a client of the protocol can write any bytes. */
    public static List<AttributeValue> of(AttributeValue.BinaryValue key) {
        ByteBuffer bytes = ByteBuffer.wrap(key.bytes());
        List<AttributeValue> values = new ArrayList<>();
        try {
            while (bytes.hasRemaining()) {
                values.add(value(bytes));
            }
        } catch (BufferUnderflowException | IllegalArgumentException foreign) {
            return List.of();
        }
        return PackedBytes.ofScalars(values).equals(key) ? values : List.of();
    }

    /** The value that some bytes begin with, or null if they end within it. */
    public static @Nullable AttributeValue first(byte[] key) {
        try {
            return value(ByteBuffer.wrap(key));
        } catch (BufferUnderflowException | IllegalArgumentException cutOff) {
            return null;
        }
    }

    private static AttributeValue value(ByteBuffer bytes) {
        return switch (Byte.toUnsignedInt(bytes.get())) {
            case PackedBytes.FALSE -> AttributeValue.of(false);
            case PackedBytes.TRUE -> AttributeValue.of(true);
            case PackedBytes.ZERO - 1 -> AttributeValue.of(magnitude(bytes, -1).negate());
            case PackedBytes.ZERO -> AttributeValue.of(BigDecimal.ZERO);
            case PackedBytes.ZERO + 1 -> AttributeValue.of(magnitude(bytes, 0));
            case PackedBytes.TEXT -> AttributeValue.of(new String(content(bytes), StandardCharsets.UTF_8));
            case PackedBytes.BINARY -> AttributeValue.of(content(bytes));
            default -> AttributeValue.nullValue();
        };
    }

    /** The mask has all bits set if the bytes are complemented. */
    private static BigDecimal magnitude(ByteBuffer bytes, int mask) {
        int exponent = (bytes.getShort() ^ mask) - PackedBytes.EXPONENT_BIAS;
        StringBuilder digits = new StringBuilder("0.");
        for (int digit = bytes.get() ^ mask; digit != 0; digit = bytes.get() ^ mask) {
            digits.append((char) digit);
        }
        return new BigDecimal(digits + "E" + exponent);
    }

    private static byte[] content(ByteBuffer bytes) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        while (true) {
            byte next = bytes.get();
            if (next == 0 && bytes.get() != (byte) PackedBytes.ABOVE_ALL) {
                return content.toByteArray();
            }
            content.write(next);
        }
    }
}
