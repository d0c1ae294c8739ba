package io.partita.shell.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** DynamoDB JSON to values: {@code {"N": "12.5"}} is the number 12.5. Sets are sets, and binaries bytes. */
public final class DynamoValues {
    private static final Set<Object> TAGS = Set.of("S", "N", "B", "BOOL", "NULL", "M", "L", "SS", "NS", "BS");

    /** How EMR and Data Pipeline spell the tags. */
    private static final Map<Object, String> OLDER_TAGS = Map.of(
            "s",
            "S",
            "n",
            "N",
            "b",
            "B",
            "bOOL",
            "BOOL",
            "nULLValue",
            "NULL",
            "m",
            "M",
            "l",
            "L",
            "sS",
            "SS",
            "nS",
            "NS",
            "bS",
            "BS");

    private DynamoValues() {}

    /** An item whose attributes all have the tags of EMR, as DynamoDB JSON. Any other object stays as it is. */
    static Map<?, ?> withUsualTags(Map<?, ?> item) {
        for (Object value : item.values()) {
            if (!hasOlderTag(value)) {
                return item;
            }
        }
        Map<?, ?> respelt = (Map<?, ?>) respeltContent(item);
        return areTyped(respelt) ? respelt : item;
    }

    private static boolean hasOlderTag(@Nullable Object value) {
        return value instanceof Map<?, ?> map
                && map.size() == 1
                && OLDER_TAGS.keySet().containsAll(map.keySet());
    }

    private static @Nullable Object respelt(@Nullable Object value) {
        if (!hasOlderTag(value)) {
            return value;
        }
        Map.Entry<?, ?> typed = ((Map<?, ?>) value).entrySet().iterator().next();
        return Collections.singletonMap(OLDER_TAGS.get(typed.getKey()), respeltContent(typed.getValue()));
    }

    private static @Nullable Object respeltContent(@Nullable Object content) {
        if (content instanceof Map<?, ?> members) {
            Map<Object, @Nullable Object> respelt = new LinkedHashMap<>(members);
            respelt.replaceAll((name, value) -> respelt(value));
            return respelt;
        }
        return content instanceof List<?> list
                ? list.stream().map(DynamoValues::respelt).toList()
                : content;
    }

    /**
     * Whether all attributes name their type. No item as plain JSON looks so, because its key is a text, a number or a
     * binary, which no object is.
     */
    public static boolean areTyped(Map<?, ?> attributes) {
        for (Object value : attributes.values()) {
            if (!isTyped(value)) {
                return false;
            }
        }
        return !attributes.isEmpty();
    }

    /** Whether an object is meant as an item of DynamoDB JSON, even if a value is malformed. A plain item has a key that is no object. */
    static boolean areMeantAsTyped(Map<?, ?> attributes) {
        return attributes.values().stream().allMatch(Map.class::isInstance)
                && attributes.values().stream().anyMatch(DynamoValues::hasTag);
    }

    private static boolean hasTag(@Nullable Object value) {
        return value instanceof Map<?, ?> map && map.size() == 1 && TAGS.containsAll(map.keySet());
    }

    /** An item of a model with types for the plain JSON in its maps and lists, which NoSQL Workbench allows. */
    public static Map<String, Object> completed(Map<?, ?> attributes) {
        Map<String, Object> typed = new LinkedHashMap<>();
        attributes.forEach((name, value) -> typed.put(String.valueOf(name), withType(value)));
        return typed;
    }

    private static Object withType(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            if (!hasTag(map)) {
                return Map.of("M", completed(map));
            }
            return map.get("M") instanceof Map<?, ?> members
                    ? Map.of("M", completed(members))
                    : map.get("L") instanceof List<?> elements ? withType(elements) : map;
        } else if (value instanceof List<?> list) {
            return Map.of("L", list.stream().map(DynamoValues::withType).toList());
        }
        return value == null
                ? Map.of("NULL", true)
                : Map.of(value instanceof String ? "S" : value instanceof Boolean ? "BOOL" : "N", value);
    }

    private static boolean isTyped(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> map) || map.size() != 1) {
            return false;
        }
        Map.Entry<?, ?> entry = map.entrySet().iterator().next();
        Object content = entry.getValue();
        return switch (String.valueOf(entry.getKey())) {
            case "S", "B" -> content instanceof String;
            case "N" -> content instanceof String || content instanceof BigDecimal;
            case "BOOL", "NULL" -> content instanceof Boolean;
            case "M" -> content instanceof Map;
            case "L", "SS", "NS", "BS" -> content instanceof List;
            default -> false;
        };
    }

    /**
     * The attributes of an item.
     *
     * @throws IllegalArgumentException if one is not DynamoDB JSON; the message names it
     */
    static Map<String, @Nullable Object> attributes(Map<?, ?> typed) {
        Map<String, @Nullable Object> attributes = new LinkedHashMap<>();
        typed.forEach((name, value) -> {
            try {
                attributes.put(String.valueOf(name), value(value));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
            }
        });
        return attributes;
    }

    /**
     * A value of a map or list whose elements may name their types, as the console of DynamoDB writes them into CSV;
     * where they do not, it stays as it is.
     */
    public static @Nullable Object untyped(@Nullable Object value) {
        if (value instanceof Map<?, ?> map && areTyped(map)) {
            return attributes(map);
        } else if (value instanceof List<?> list
                && !list.isEmpty()
                && list.stream().allMatch(DynamoValues::isTyped)) {
            return list(list);
        }
        return value;
    }

    private static @Nullable Object value(@Nullable Object typed) {
        if (!isTyped(typed) || !(typed instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException(
                    "this is not a value of DynamoDB JSON, such as {\"S\": \"text\"}; the types are S, N, B, BOOL,"
                            + " NULL, M, L, SS, NS and BS");
        }
        Map.Entry<?, ?> entry = map.entrySet().iterator().next();
        Object content = entry.getValue();
        return switch (String.valueOf(entry.getKey())) {
            case "N" -> number(content);
            case "B" -> binary(content);
            case "NULL" -> null;
            case "M" -> attributes((Map<?, ?>) content);
            case "L" -> list((List<?>) content);
            case "SS", "NS", "BS" -> set(String.valueOf(entry.getKey()), (List<?>) content);
            default -> content;
        };
    }

    private static List<@Nullable Object> list(List<?> typed) {
        List<@Nullable Object> list = new ArrayList<>(typed.size());
        for (Object element : typed) {
            list.add(value(element));
        }
        return list;
    }

    /**
     * A set of plain values.
     *
     * @param type SS, NS or BS
     * @throws IllegalArgumentException if the elements are not of this type, or none, or one twice
     */
    public static Set<Object> set(String type, List<?> elements) {
        Set<Object> set = new LinkedHashSet<>();
        Set<Object> seen = new LinkedHashSet<>();
        for (Object element : elements) {
            Object value = switch (type) {
                case "NS" -> number(element);
                case "BS" -> binary(element);
                default -> text(element);
            };
            if (!seen.add(value instanceof BigDecimal number ? number.stripTrailingZeros() : element)) {
                throw new IllegalArgumentException("a set contains " + element + " twice");
            }
            set.add(value);
        }
        if (set.isEmpty()) {
            throw new IllegalArgumentException("a set needs at least one element");
        }
        return set;
    }

    private static String text(@Nullable Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException(value + " is not a text");
    }

    static BigDecimal number(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number;
        }
        String text = String.valueOf(value);
        try {
            if (text.length() <= 400) {
                return new BigDecimal(text.strip());
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException('"' + text + "\" is not a number", e);
        }
        throw new IllegalArgumentException("a number has " + text.length() + " characters");
    }

    /**
     * The bytes of a Base64 text.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static byte[] binary(@Nullable Object value) {
        try {
            return Base64.getDecoder().decode(text(value));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a binary value is not Base64", e);
        }
    }
}
