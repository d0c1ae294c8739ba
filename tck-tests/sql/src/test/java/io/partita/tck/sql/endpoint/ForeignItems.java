package io.partita.tck.sql.endpoint;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import java.util.HashMap;
import java.util.Map;

/** Writes items as an application does, past SQL. */
final class ForeignItems {
    private ForeignItems() {}

    /** @param attributes names in turn with values, which are numbers or strings */
    static void put(ItemStore store, String table, Object... attributes) {
        Map<String, AttributeValue> item = new HashMap<>();
        for (int i = 0; i < attributes.length; i += 2) {
            item.put(
                    (String) attributes[i],
                    attributes[i + 1] instanceof Integer number
                            ? AttributeValue.of(number)
                            : AttributeValue.of((String) attributes[i + 1]));
        }
        store.write(new WriteRequest.Put(table, Item.of(item), WriteOptions.DEFAULT));
    }
}
