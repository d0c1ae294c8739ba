package io.partita.engine.api.packed;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.validation.KeyValidation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Values as bytes that sort as the values do, one after the other: keys of several columns, and of values that no key of
 * the store can be. NULL sorts last. Stored items hold these bytes, so the encoding never changes.
 */
public final class PackedBytes {
    /** The most bytes of a key. */
    public static final int LIMIT = KeyValidation.MAX_SORT_KEY_BYTES;

    private static final int DIGEST_BYTES = 16;

    /** So many bytes of a key are never cut off. */
    public static final int KEPT_BYTES = LIMIT - DIGEST_BYTES;

    static final int FALSE = 0x10;
    static final int TRUE = 0x11;
    static final int ZERO = 0x21;
    static final int TEXT = 0x30;
    static final int BINARY = 0x40;
    private static final int DOCUMENT = 0x50;
    private static final int NULL = 0xF0;
    static final int ABOVE_ALL = 0xFF;
    static final int EXPONENT_BIAS = 0x4000;

    private final Function<AttributeValue, String> documents;
    private byte[] bytes = new byte[32];
    private int length;

    /** @param documents gives the text of a map, list or set */
    public PackedBytes(Function<AttributeValue, String> documents) {
        this.documents = documents;
    }

    /** The key of some values, none of which is a map, list or set. */
    public static AttributeValue ofScalars(List<@Nullable AttributeValue> values) {
        return new PackedBytes(document -> {
                    throw new IllegalArgumentException("a " + document.type().words() + " is no scalar");
                })
                .addAll(values)
                .key();
    }

    public PackedBytes addAll(List<@Nullable AttributeValue> values) {
        values.forEach(this::add);
        return this;
    }

    public PackedBytes add(@Nullable AttributeValue value) {
        if (value == null || value.type() == AttributeType.NULL) {
            put(NULL);
        } else if (value instanceof AttributeValue.BooleanValue truth) {
            put(truth.value() ? TRUE : FALSE);
        } else if (value instanceof AttributeValue.NumberValue number) {
            addNumber(number.value());
        } else {
            addBeginning(value);
            put(0);
            put(1);
        }
        return this;
    }

    /** Adds text or bytes without their end, so that all values which begin so begin with the result. */
    public PackedBytes addBeginning(AttributeValue value) {
        put(value.type() == AttributeType.S ? TEXT : value.type() == AttributeType.B ? BINARY : DOCUMENT);
        byte[] content = value instanceof AttributeValue.BinaryValue binary
                ? binary.bytes()
                : (value instanceof AttributeValue.StringValue text ? text.value() : documents.apply(value))
                        .getBytes(StandardCharsets.UTF_8);
        for (byte each : content) {
            put(each);
            if (each == 0) {
                put(ABOVE_ALL);
            }
        }
        return this;
    }

    /** The sign, the exponent, the digits and a zero. A negative number has the complement of all but its sign. */
    private void addNumber(BigDecimal number) {
        put(ZERO + number.signum());
        if (number.signum() == 0) {
            return;
        }
        int mask = number.signum() < 0 ? ABOVE_ALL : 0;
        int exponent = EXPONENT_BIAS + number.precision() - number.scale();
        put((exponent >> 8) ^ mask);
        put(exponent ^ mask);
        BigInteger unscaled = number.stripTrailingZeros().unscaledValue().abs();
        String digits = unscaled.bitLength() < Long.SIZE ? Long.toString(unscaled.longValue()) : unscaled.toString();
        for (int i = 0; i < digits.length(); i++) {
            put(digits.charAt(i) ^ mask);
        }
        put(mask);
    }

    private void put(int value) {
        if (length == bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * length);
        }
        bytes[length++] = (byte) value;
    }

    public int length() {
        return length;
    }

    /** The bytes as a key. One that is too long ends in a digest: it stays distinct, and keeps the order of its beginning. */
    public AttributeValue key() {
        byte[] key = Arrays.copyOf(bytes, Math.min(length, LIMIT));
        if (length > LIMIT) {
            System.arraycopy(Digests.sha256().digest(Arrays.copyOf(bytes, length)), 0, key, KEPT_BYTES, DIGEST_BYTES);
        }
        return AttributeValue.of(key);
    }

    /** A bound that no key is below which begins with these bytes or sorts after them. */
    public AttributeValue low() {
        return AttributeValue.of(Arrays.copyOf(bytes, Math.max(1, Math.min(length, KEPT_BYTES))));
    }

    /** A bound that no key is above which begins with these bytes or sorts before them. */
    public AttributeValue high() {
        int kept = Math.min(length, KEPT_BYTES);
        byte[] bound = Arrays.copyOf(bytes, kept + (length < KEPT_BYTES ? 1 : DIGEST_BYTES));
        Arrays.fill(bound, kept, bound.length, (byte) ABOVE_ALL);
        return AttributeValue.of(bound);
    }
}
