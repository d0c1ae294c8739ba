package io.partita.planner.values.row;

import io.partita.engine.api.item.AttributeValue;
import java.util.LinkedHashMap;
import java.util.Map;

/** The attributes that the driver keeps for itself in the items of a table. No statement shows or copies them. */
public final class Hidden {
    /** What their names begin with. */
    public static final String PREFIX = "partita$";

    private Hidden() {}

    public static boolean isName(String attribute) {
        return attribute.startsWith(PREFIX);
    }

    /** The attributes of an item without the hidden ones. */
    public static Map<String, AttributeValue> without(Map<String, AttributeValue> attributes) {
        for (String name : attributes.keySet()) {
            if (isName(name)) {
                Map<String, AttributeValue> visible = new LinkedHashMap<>(attributes);
                visible.keySet().removeIf(Hidden::isName);
                return visible;
            }
        }
        return attributes;
    }
}
