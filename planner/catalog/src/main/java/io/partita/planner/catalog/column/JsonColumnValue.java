package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Documents out of the JSON text that reading them as text gives. JSON has neither sets nor binaries: what becomes of an
 * array or string depends on what is declared or stored.
 */
public final class JsonColumnValue {
    private JsonColumnValue() {}

    /** The type of the documents that a text may be the JSON of, as its first character says, or null. */
    public static @Nullable AttributeType outermost(String text) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '{') {
                return AttributeType.M;
            } else if (character == '[') {
                return AttributeType.L;
            } else if (!Character.isWhitespace(character)) {
                return null;
            }
        }
        return null;
    }

    /**
     * The document of a type.
     *
     * @throws QueryException if the text is not the JSON of one
     */
    static AttributeValue read(String text, SqlType type, Arguments arguments) {
        AttributeValue parsed = ValueJson.parse(text);
        AttributeValue value = type == SqlType.BINARY_SET && parsed instanceof ListValue list
                ? AttributeValue.of(
                        list.elements().stream().map(JsonColumnValue::decoded).toList())
                : parsed;
        return Conversions.convert(value, type, arguments);
    }

    /** The text as a document of the types that the stored one has, or the text itself if it is not the JSON of one. */
    public static AttributeValue like(StringValue text, AttributeValue stored) {
        try {
            AttributeValue document = like(ValueJson.parse(text.value()), stored);
            return document.type() == stored.type() ? document : text;
        } catch (QueryException noJson) {
            return text;
        }
    }

    /** JSON with the types of the value that it replaces. Null stands for a set that has become empty, which cannot be stored. */
    public static @Nullable AttributeValue replacing(AttributeValue json, AttributeValue stored) {
        return isSet(stored)
                        && json instanceof ListValue list
                        && list.elements().isEmpty()
                ? null
                : like(json, stored);
    }

    private static AttributeValue like(AttributeValue parsed, @Nullable AttributeValue stored) {
        if (parsed instanceof MapValue map && stored instanceof MapValue before) {
            Map<String, AttributeValue> entries = new LinkedHashMap<>();
            map.entries()
                    .forEach((name, value) ->
                            entries.put(name, like(value, before.entries().get(name))));
            return AttributeValue.of(entries);
        } else if (parsed instanceof ListValue list && stored instanceof ListValue before) {
            return elementsLike(list.elements(), before.elements());
        } else if (parsed instanceof ListValue list && stored != null && isSet(stored)) {
            return set(list, stored.type());
        }
        return stored instanceof BinaryValue ? decoded(parsed) : parsed;
    }

    /** An element that has only moved keeps its own types. A changed one takes those of the element at its place. */
    private static AttributeValue elementsLike(List<AttributeValue> parsed, List<AttributeValue> stored) {
        Map<String, Deque<AttributeValue>> byText = new HashMap<>();
        stored.forEach(element -> byText.computeIfAbsent(Jsonb.text(element), text -> new ArrayDeque<>())
                .add(element));
        List<AttributeValue> elements = new ArrayList<>(parsed.size());
        for (AttributeValue element : parsed) {
            int place = elements.size();
            Deque<AttributeValue> same = byText.get(Jsonb.text(element));
            elements.add(
                    same != null && !same.isEmpty()
                            ? same.remove()
                            : like(element, place < stored.size() ? stored.get(place) : null));
        }
        return AttributeValue.of(elements);
    }

    private static boolean isSet(AttributeValue value) {
        return switch (value.type()) {
            case SS, NS, BS -> true;
            default -> false;
        };
    }

    /** The list itself if it is no such set. */
    private static AttributeValue set(ListValue list, AttributeType type) {
        try {
            AttributeValue elements = AttributeValue.of(list.elements().stream()
                    .map(element -> type == AttributeType.BS ? decoded(element) : element)
                    .distinct()
                    .toList());
            return Conversions.convert(elements, SqlType.of(type), Arguments.NONE);
        } catch (QueryException noSet) {
            return list;
        }
    }

    private static AttributeValue decoded(AttributeValue value) {
        try {
            return value instanceof StringValue text
                    ? AttributeValue.of(Base64.getDecoder().decode(text.value()))
                    : value;
        } catch (IllegalArgumentException notBase64) {
            return value;
        }
    }
}
