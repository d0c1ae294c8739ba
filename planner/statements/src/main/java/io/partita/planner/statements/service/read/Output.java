package io.partita.planner.statements.service.read;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What SELECT makes of an item. A path comes back under its last part: {@code m.k[0]} as {@code k[0]}.
 *
 * @param paths by the name under which they come back; empty for everything
 */
public record Output(Map<String, Path> paths) {

    boolean isEverything() {
        return paths.isEmpty();
    }

    /** The top-level attributes that are needed. */
    Set<String> attributes() {
        Set<String> attributes = new LinkedHashSet<>();
        paths.values().forEach(path -> attributes.add(path.attribute()));
        return attributes;
    }

    /** Of an item that has at least the attributes that are needed. */
    Item of(Item item) {
        if (isEverything()) {
            return item;
        }
        Map<String, AttributeValue> values = new LinkedHashMap<>();
        paths.forEach((name, path) -> {
            AttributeValue value = path.in(item);
            if (value != null) {
                values.put(name, value);
            }
        });
        return Item.of(values);
    }
}
