package io.partita.planner.values.type;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** JSON values as PostgreSQL's type {@code jsonb} has them. */
public final class Jsonb {
    /** JSON's null as a whole value, which is not SQL's NULL. No JSON text gives a binary. Within a map or list, null is the type NULL. */
    public static final AttributeValue NULL = AttributeValue.of("null".getBytes(StandardCharsets.UTF_8));

    private static final Comparator<String> KEY_ORDER = Comparator.<String>comparingInt(
                    key -> key.getBytes(StandardCharsets.UTF_8).length)
            .thenComparing(Values::compareByUtf8);

    private Jsonb() {}

    /** Reads JSON text. Of two equal keys, the last counts. */
    public static AttributeValue parse(String text) {
        return whole(JsonReader.read(text, true));
    }

    /** A member as a value of its own. An absent member is SQL's NULL. */
    public static AttributeValue whole(@Nullable AttributeValue member) {
        return member == null ? AttributeValue.nullValue() : member.type() == AttributeType.NULL ? NULL : member;
    }

    /** A value as a member of a map or list. */
    public static AttributeValue member(AttributeValue whole) {
        return whole.equals(NULL) ? AttributeValue.nullValue() : whole;
    }

    /** A value as JSON shows it: a set is an array, and a binary is its text in Base64. The members of a map or list stay as they are. */
    public static AttributeValue shown(AttributeValue value) {
        return switch (member(value).type()) {
            case SS, NS, BS, B -> ValueJson.parse(ValueJson.of(value));
            default -> value;
        };
    }

    /** The keys of an object, the shorter ones first. */
    public static List<String> keys(MapValue object) {
        return object.entries().keySet().stream().sorted(KEY_ORDER).toList();
    }

    /** The text of a value, with a blank after each comma and colon. */
    public static String text(AttributeValue value) {
        if (value instanceof MapValue object) {
            return keys(object).stream()
                    .map(key -> ValueJson.of(AttributeValue.of(key)) + ": "
                            + text(object.entries().get(key)))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return shown(value) instanceof ListValue array
                ? array.elements().stream().map(Jsonb::text).collect(Collectors.joining(", ", "[", "]"))
                : ValueJson.of(member(value));
    }
}
