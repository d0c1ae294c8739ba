package io.partita.session.wire;

import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Numbers;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the leaves of a message. Unlike a store it keeps MISSING, and strings with half a surrogate pair, which statements may hold. */
final class MessageWriter {
    static final List<AttributeType> TYPES = List.of(AttributeType.values());

    final ByteWriter bytes = new ByteWriter(256);
    final RecentParts recent;
    private int depth;

    MessageWriter(RecentParts recent) {
        this.recent = recent;
    }

    <T extends @Nullable Object> void all(Collection<T> elements, Consumer<T> element) {
        if (++depth > MessageReader.MAX_DEPTH) {
            throw new QueryException(
                    QueryErrorCode.RECURSION_TOO_DEEP,
                    "a value is nested too deeply for a session; an item has at most 32 levels");
        }
        bytes.writeVariable(elements.size());
        elements.forEach(element);
        depth--;
    }

    void flag(boolean flag) {
        bytes.writeByte(flag ? 1 : 0);
    }

    void text(String text) {
        boolean isPlain = !hasSurrogates(text);
        flag(isPlain);
        if (isPlain) {
            bytes.writeBytes(text.getBytes(StandardCharsets.UTF_8));
            return;
        }
        bytes.writeVariable(text.length());
        for (int i = 0; i < text.length(); i++) {
            bytes.writeVariable(text.charAt(i));
        }
    }

    private static boolean hasSurrogates(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /** A row or a list of parameters. Most of a message is of these, so they have a loop of their own. */
    void values(List<? extends @Nullable Object> values) {
        bytes.writeVariable(values.size());
        for (Object value : values) {
            value((AttributeValue) value);
        }
    }

    @SuppressWarnings("EnumOrdinal") // ReleasedMessagesTest pins the order.
    void value(@Nullable AttributeValue value) {
        if (value == null) {
            bytes.writeVariable(TYPES.size());
            return;
        }
        bytes.writeVariable(value.type().ordinal());
        switch (value.type()) {
            case NULL -> {}
            case BOOL -> flag(((AttributeValue.BooleanValue) value).value());
            case S -> text(((AttributeValue.StringValue) value).value());
            case N -> number(((AttributeValue.NumberValue) value).value());
            case B -> bytes.writeBytes(((AttributeValue.BinaryValue) value).bytes());
            case L -> all(((AttributeValue.ListValue) value).elements(), this::value);
            case SS -> all(((AttributeValue.StringSetValue) value).elements(), this::text);
            case NS -> all(((AttributeValue.NumberSetValue) value).elements(), this::number);
            case BS ->
                all(((AttributeValue.BinarySetValue) value).elements(), element -> bytes.writeBytes(element.bytes()));
            case M -> entries(((AttributeValue.MapValue) value).entries());
        }
    }

    void entries(Map<String, AttributeValue> entries) {
        all(entries.entrySet(), entry -> {
            text(entry.getKey());
            value(entry.getValue());
        });
    }

    private void number(BigDecimal number) {
        bytes.writeSigned(number.scale());
        flag(Numbers.isShort(number));
        if (Numbers.isShort(number)) {
            bytes.writeSigned(Numbers.digits(number));
        } else {
            bytes.writeBytes(number.unscaledValue().toByteArray());
        }
    }
}
