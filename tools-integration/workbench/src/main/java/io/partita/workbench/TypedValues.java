package io.partita.workbench;

import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The driver's values in the shape of DynamoDB JSON, and back. Numbers travel as text, so that the page keeps all their digits. */
final class TypedValues {

    private TypedValues() {}

    static Map<String, Object> of(@Nullable Object value) {
        if (value == null) {
            return Map.of("NULL", true);
        } else if (value instanceof Boolean) {
            return Map.of("BOOL", value);
        } else if (value instanceof Map<?, ?> map) {
            return Map.of("M", mapped(map, TypedValues::of));
        } else if (value instanceof Set<?> set) {
            return Map.of(
                    type(set.iterator().next()) + "S",
                    set.stream().map(TypedValues::text).sorted().toList());
        } else if (value instanceof List<?> list) {
            return Map.of("L", list.stream().map(TypedValues::of).toList());
        }
        return Map.of(type(value), text(value));
    }

    private static String type(Object scalar) {
        return scalar instanceof BigDecimal ? "N" : scalar instanceof byte[] ? "B" : "S";
    }

    private static String text(Object scalar) {
        return scalar instanceof BigDecimal number
                ? number.toPlainString()
                : scalar instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : scalar.toString();
    }

    /** @throws IllegalArgumentException if it is no typed value */
    static @Nullable Object value(@Nullable Object typed) {
        if (typed instanceof Map<?, ?> one && one.size() == 1) {
            String type = one.keySet().iterator().next().toString();
            Object content = one.get(type);
            if (content instanceof String text) {
                return scalar(type, text);
            } else if (content instanceof Boolean && Set.of("BOOL", "NULL").contains(type)) {
                return type.equals("BOOL") ? content : null;
            } else if (content instanceof Map<?, ?> map && type.equals("M")) {
                return mapped(map, TypedValues::value);
            } else if (content instanceof List<?> list && type.equals("L")) {
                return list.stream().map(TypedValues::value).toList();
            } else if (content instanceof List<?> list && type.matches("[SNB]S")) {
                return list.stream()
                        .map(element -> scalar(type.substring(0, 1), String.valueOf(element)))
                        .collect(Collectors.toSet());
            }
        }
        throw new IllegalArgumentException("a parameter is no value of DynamoDB JSON, such as {\"S\": \"text\"}");
    }

    private static Object scalar(String type, String text) {
        return switch (type) {
            case "S" -> text;
            case "B" -> Base64.getDecoder().decode(text);
            case "N" -> number(text);
            default -> throw new IllegalArgumentException("a text has the type S, N or B");
        };
    }

    private static BigDecimal number(String text) {
        if (text.length() > 200 || !text.matches("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d{1,3})?")) {
            throw new IllegalArgumentException("a value of the type number must be one, such as 12.5");
        }
        return new BigDecimal(text);
    }

    private static Map<String, @Nullable Object> mapped(
            Map<?, ?> map, Function<@Nullable Object, @Nullable Object> conversion) {
        Map<String, @Nullable Object> result = new TreeMap<>();
        map.forEach((name, value) -> result.put(name.toString(), conversion.apply(value)));
        return result;
    }
}
