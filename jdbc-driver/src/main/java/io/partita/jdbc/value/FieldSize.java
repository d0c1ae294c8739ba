package io.partita.jdbc.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.type.SqlType;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Applies {@code setMaxFieldSize}. */
public final class FieldSize {
    private FieldSize() {}

    /** The first bytes of a binary, or the characters of a text that fit into so many bytes of UTF-8. Other values stay. */
    public static AttributeValue cut(AttributeValue value, SqlType type, int maxBytes) {
        if (value instanceof BinaryValue binary && binary.bytes().length > maxBytes) {
            return AttributeValue.of(Arrays.copyOf(binary.bytes(), maxBytes));
        } else if (value instanceof StringValue text && (type == SqlType.STRING || type == SqlType.ANY)) {
            byte[] bytes = text.value().getBytes(StandardCharsets.UTF_8);
            if (bytes.length > maxBytes) {
                int end = maxBytes;
                while ((bytes[end] & 0xC0) == 0x80) {
                    end--;
                }
                return AttributeValue.of(new String(bytes, 0, end, StandardCharsets.UTF_8));
            }
        }
        return value;
    }
}
