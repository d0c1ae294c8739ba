package io.partita.engine.api.request;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The foreign keys of a table to one parent table, and the committed children of one parent row.
 *
 * @param rules the foreign keys, as a schema record holds them
 * @param rows by the name of an enforced foreign key, each with its primary key and the columns of the foreign key. An empty item stands for all further children
 */
public record Children(Map<String, AttributeValue> rules, Map<String, List<Item>> rows) {

    public static final Children NONE = new Children(Map.of(), Map.of());

    /** Reads what {@link #encode} has made. */
    public static Children decode(StoredMap document) {
        StoredMap rows = document.document("rows");
        return new Children(
                document.document("rules").entries(),
                rows.entries().keySet().stream()
                        .collect(Collectors.toMap(
                                key -> key,
                                key -> rows.documents(key).stream()
                                        .map(row -> Item.of(row.entries()))
                                        .toList())));
    }

    public Item encode() {
        Map<String, AttributeValue> encoded = rows.keySet().stream()
                .collect(Collectors.toMap(
                        key -> key,
                        key -> AttributeValue.of(rows.get(key).stream()
                                .map(row -> AttributeValue.of(row.attributes()))
                                .toList())));
        return Item.of(Map.of("rules", AttributeValue.of(rules), "rows", AttributeValue.of(encoded)));
    }
}
