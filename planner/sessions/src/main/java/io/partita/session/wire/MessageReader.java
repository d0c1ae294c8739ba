package io.partita.session.wire;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.item.AttributeValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads what {@link MessageWriter} has written. It believes no length that the bytes cannot hold. */
final class MessageReader {
    static final int MAX_DEPTH = 200;

    /** Enough for 38 digits. */
    private static final int MAX_NUMBER_BYTES = 17;

    final ByteReader bytes;
    final RecentParts recent;
    private final IntConsumer elements;
    private int depth;

    MessageReader(byte[] body, RecentParts recent, IntConsumer elements) {
        this.recent = recent;
        this.bytes = new ByteReader(body, 0, body.length, "A message of the session");
        this.elements = elements;
    }

    <T extends @Nullable Object> List<T> all(Supplier<T> element) {
        if (++depth > MAX_DEPTH) {
            throw bytes.corrupt("it is nested too deeply");
        }
        int count = bytes.readCount();
        elements.accept(count);
        List<T> list = new ArrayList<>();
        while (list.size() < count) {
            list.add(element.get());
        }
        depth--;
        return list;
    }

    <K, V> Map<K, V> map(Supplier<K> key, Supplier<V> value) {
        Map<K, V> map = new LinkedHashMap<>();
        all(() -> Map.entry(key.get(), value.get())).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
    }

    /** A number from 0 that is less than the count. */
    int choice(int count) {
        int choice = bytes.readVariableInt();
        if (choice >= count) {
            throw bytes.corrupt("it names case " + choice + " of " + count);
        }
        return choice;
    }

    String text() {
        if (bytes.readFlag()) {
            return bytes.readString();
        }
        char[] text = new char[bytes.readCount()];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) choice(Character.MAX_VALUE + 1);
        }
        return new String(text);
    }

    List<@Nullable AttributeValue> values() {
        int count = bytes.readCount();
        elements.accept(count);
        @Nullable AttributeValue[] values = new AttributeValue[count];
        for (int i = 0; i < count; i++) {
            values[i] = value();
        }
        return Arrays.asList(values);
    }

    @Nullable
    AttributeValue value() {
        int type = choice(MessageWriter.TYPES.size() + 1);
        return type == MessageWriter.TYPES.size() ? null : valueOf(type);
    }

    private AttributeValue element() {
        return valueOf(choice(MessageWriter.TYPES.size()));
    }

    private AttributeValue valueOf(int type) {
        return switch (MessageWriter.TYPES.get(type)) {
            case NULL -> AttributeValue.nullValue();
            case BOOL -> AttributeValue.of(bytes.readFlag());
            case S -> AttributeValue.of(text());
            case N -> AttributeValue.of(number());
            case B -> AttributeValue.of(bytes.readBytes());
            case L -> new AttributeValue.ListValue(all(this::element));
            case SS -> AttributeValue.StringSetValue.of(all(this::text));
            case NS -> AttributeValue.NumberSetValue.of(all(this::number));
            case BS -> AttributeValue.BinarySetValue.of(all(() -> new AttributeValue.BinaryValue(bytes.readBytes())));
            case M -> AttributeValue.of(entries());
        };
    }

    Map<String, AttributeValue> entries() {
        return map(this::text, this::element);
    }

    private BigDecimal number() {
        int scale = bytes.readSignedInt();
        if (bytes.readFlag()) {
            return BigDecimal.valueOf(bytes.readSignedLong(), scale);
        }
        byte[] digits = bytes.readBytes();
        if (digits.length > MAX_NUMBER_BYTES) {
            throw bytes.corrupt("a number has " + digits.length + " bytes");
        }
        return new BigDecimal(new BigInteger(digits), scale);
    }
}
