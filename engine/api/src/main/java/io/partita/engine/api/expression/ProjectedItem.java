package io.partita.engine.api.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Some attributes of an item, by their places in a projection. A scan makes one for each item, so it has no map. */
final class ProjectedItem implements Item {
    private final List<Path> paths;
    private final @Nullable AttributeValue[] values;
    /** Made when it is asked for. Threads that race make equal maps. */
    private @Nullable Map<String, AttributeValue> asMap;

    /** @param paths of the top level, and few, because a name is looked for among all */
    ProjectedItem(List<Path> paths, Item item) {
        this.paths = paths;
        this.values = new AttributeValue[paths.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = item.get(paths.get(i).attribute());
        }
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        for (int i = 0; i < values.length; i++) {
            if (paths.get(i).attribute().equals(name)) {
                return values[i];
            }
        }
        return null;
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        Map<String, AttributeValue> attributes = asMap;
        if (attributes == null) {
            attributes = toMap();
            asMap = attributes;
        }
        return attributes;
    }

    private Map<String, AttributeValue> toMap() {
        Map<String, AttributeValue> attributes = new LinkedHashMap<>(values.length * 2);
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null) {
                attributes.put(paths.get(i).attribute(), values[i]);
            }
        }
        return Collections.unmodifiableMap(attributes);
    }

    @Override
    public int sizeBytes() {
        return ItemSize.of(attributes());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Item that && attributes().equals(that.attributes());
    }

    @Override
    public int hashCode() {
        return attributes().hashCode();
    }

    @Override
    public String toString() {
        return attributes().toString();
    }
}
