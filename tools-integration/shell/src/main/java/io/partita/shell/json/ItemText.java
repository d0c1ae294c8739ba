package io.partita.shell.json;

import io.partita.shell.print.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Items as lines of JSON that {@link JsonItems} reads back with all their types. */
public final class ItemText {
    private ItemText() {}

    /** DynamoDB JSON. */
    public static String dynamo(Map<?, ?> item) {
        return DynamoText.of(item);
    }

    /** Plain JSON, with the types beside the attributes where plain JSON has none for them. */
    public static String plain(Map<?, ?> item) {
        return plain(item, List.of(), List.of());
    }

    /**
     * Plain JSON with further hints for an import.
     *
     * @param stored the attributes whose values it leaves as they are
     * @param jsonNulls the attributes whose null is that of JSON
     */
    public static String plain(Map<?, ?> item, List<String> stored, List<String> jsonNulls) {
        if (item.containsKey(TypeHints.NAME)) {
            return DynamoText.of(item);
        }
        Map<Object, @Nullable Object> hints = new LinkedHashMap<>();
        stored.forEach(name -> hints.put(name, TypeHints.STORED));
        jsonNulls.forEach(name -> hints.put(name, TypeHints.JSON));
        if (TypeHints.of(item) instanceof Map<?, ?> types) {
            hints.putAll(types);
        }
        if (hints.isEmpty()) {
            return JsonText.of(item);
        }
        Map<Object, @Nullable Object> hinted = new LinkedHashMap<>(item);
        hinted.put(TypeHints.NAME, hints);
        return JsonText.of(hinted);
    }
}
