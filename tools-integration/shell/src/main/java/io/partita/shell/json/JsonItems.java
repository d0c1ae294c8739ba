package io.partita.shell.json;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * JSON objects as items: plain ones, with the types that an export has written beside them, and DynamoDB JSON, bare or
 * in an {@code Item}, as exports to S3 and the AWS command line write it.
 */
public final class JsonItems {
    private static final String ITEM = "Item";

    private JsonItems() {}

    /**
     * The attributes of an item.
     *
     * @param object as {@link JsonValues} reads it
     * @throws IllegalArgumentException if it is no item; the message says why
     */
    public static Map<String, @Nullable Object> attributes(@Nullable Object object) {
        if (!(object instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException("not a JSON object");
        }
        Map<?, ?> item = unwrapped(map);
        if (DynamoValues.areMeantAsTyped(item)) {
            return DynamoValues.attributes(item);
        }
        if (map.containsKey("Keys") && (map.containsKey("NewImage") || map.containsKey("Metadata"))) {
            throw new IllegalArgumentException(
                    "a change from an incremental export to S3, not an item; export the whole table");
        }
        if (map.size() == 1 && map.get("DeleteRequest") instanceof Map) {
            throw new IllegalArgumentException(
                    "a DeleteRequest, not an item; an import deletes nothing, so use DELETE");
        }
        return plain(item);
    }

    /** Returns the item within an {@code Item} or {@code PutRequest}, or else the object itself. */
    public static Map<?, ?> unwrapped(Map<?, ?> map) {
        Map<?, ?> inner = map;
        if (map.size() == 1 && map.get("PutRequest") instanceof Map<?, ?> request) {
            inner = request;
        }
        return inner.size() == 1 && inner.get(ITEM) instanceof Map<?, ?> item
                ? item
                : DynamoValues.withUsualTags(inner);
    }

    private static Map<String, @Nullable Object> plain(Map<?, ?> item) {
        Map<String, @Nullable Object> attributes = new LinkedHashMap<>();
        Object hints = item.get(TypeHints.NAME);
        boolean hinted = hints instanceof Map && TypeHints.isHint(hints);
        for (Map.Entry<?, ?> entry : item.entrySet()) {
            String name = String.valueOf(entry.getKey());
            Object hint = hinted ? ((Map<?, ?>) hints).get(name) : null;
            if (hint != null) {
                attributes.put(name, applied(name, hint, entry.getValue()));
            } else if (!hinted || !name.equals(TypeHints.NAME)) {
                attributes.put(name, entry.getValue());
            }
        }
        return attributes;
    }

    private static @Nullable Object applied(String name, Object hint, @Nullable Object value) {
        try {
            return TypeHints.apply(hint, value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    /** Whether an object says exactly how its values are stored. */
    public static boolean isAsStored(@Nullable Object object) {
        return object instanceof Map<?, ?> map
                && (DynamoValues.areTyped(unwrapped(map))
                        || (map.get(TypeHints.NAME) instanceof Map<?, ?> hints
                                && hints.containsValue(TypeHints.STORED)));
    }
}
