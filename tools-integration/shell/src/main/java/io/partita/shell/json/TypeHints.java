package io.partita.shell.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What plain JSON cannot say of an item: which texts are binaries, and which lists are sets. It stands in the item as
 * {@code "$types": {"photo": "B", "tags": "SS"}}, in the shape of the item, lists by the places of their elements; other
 * programs find the attributes themselves as they expect them.
 */
final class TypeHints {
    static final String NAME = "$types";

    /** Marks a value that an import must not convert to the type of its column. */
    static final String STORED = "stored";

    /** Marks the null of a JSON column that is not SQL's NULL. */
    static final String JSON = "json";

    private static final Set<String> TYPES = Set.of("B", "SS", "NS", "BS", STORED, JSON);

    private TypeHints() {}

    /** The type of a value that plain JSON has another one for, a map of such types if the value contains some, or null. */
    static @Nullable Object of(@Nullable Object value) {
        if (value instanceof byte[]) {
            return "B";
        } else if (value instanceof Set<?> set) {
            return DynamoText.type(set);
        }
        Map<String, Object> hints = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, entry) -> put(hints, String.valueOf(name), of(entry)));
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                put(hints, String.valueOf(i), of(list.get(i)));
            }
        }
        return hints.isEmpty() ? null : hints;
    }

    private static void put(Map<String, Object> hints, String name, @Nullable Object hint) {
        if (hint != null) {
            hints.put(name, hint);
        }
    }

    /** Whether a value can be a hint; an attribute that happens to have the name usually is not. */
    static boolean isHint(@Nullable Object value) {
        return value instanceof Map<?, ?> map
                ? !map.isEmpty() && map.values().stream().allMatch(TypeHints::isHint)
                : value instanceof String text && TYPES.contains(text);
    }

    /**
     * The value as the hint has it. Hints for what is not there are passed over, because files are edited.
     *
     * @throws IllegalArgumentException if the value cannot be of the type
     */
    static @Nullable Object apply(Object hint, @Nullable Object value) {
        if (hint.equals(JSON)) {
            return value == null ? "null".getBytes(StandardCharsets.UTF_8) : value;
        } else if (value == null || hint.equals(STORED)) {
            return value;
        } else if (hint instanceof Map<?, ?> hints) {
            return applyAll(hints, value);
        } else if (hint.equals("B")) {
            return DynamoValues.binary(value);
        } else if (value instanceof List<?> list) {
            return DynamoValues.set(String.valueOf(hint), list);
        }
        throw new IllegalArgumentException(NAME + " says " + hint + " of a value that is no list");
    }

    private static Object applyAll(Map<?, ?> hints, Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> typed = new LinkedHashMap<>(map);
            typed.replaceAll((name, entry) -> hints.get(name) == null ? entry : apply(hints.get(name), entry));
            return typed;
        } else if (value instanceof List<?> list) {
            List<@Nullable Object> typed = new ArrayList<>(list);
            for (int i = 0; i < typed.size(); i++) {
                Object hint = hints.get(String.valueOf(i));
                typed.set(i, hint == null ? typed.get(i) : apply(hint, typed.get(i)));
            }
            return typed;
        }
        return value;
    }
}
