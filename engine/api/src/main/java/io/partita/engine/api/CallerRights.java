package io.partita.engine.api;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who the caller of a store is, and what the store is sure to refuse. It may refuse more, for example the writes of some keys.
 *
 * @param user empty if the store has no users, or does not name them
 * @param denied actions of policies without their prefix, such as {@code PutItem}
 */
public record CallerRights(String user, Set<String> denied) {

    public static final CallerRights UNKNOWN = new CallerRights("", Set.of());

    /** Stands for the rights to read, write, create, alter and drop a whole table, all together. */
    public static final String OWNING = "Owning";

    public CallerRights {
        denied = Set.copyOf(denied);
    }

    /**
     * Reads what {@link #encode} has made.
     *
     * @throws IllegalArgumentException for any other document
     */
    public static CallerRights decode(StoredMap document) {
        return new CallerRights(
                document.text("user"), document.document("denied").entries().keySet());
    }

    /** The entry of {@link #denied} for an index that the caller may not scan, although she may scan its table. */
    public static String scanOf(String index) {
        return "Scan/" + index;
    }

    public Item encode() {
        Map<String, AttributeValue> actions =
                denied.stream().collect(Collectors.toMap(action -> action, action -> AttributeValue.of(true)));
        return Item.of(Map.of("user", AttributeValue.of(user), "denied", new AttributeValue.MapValue(actions)));
    }
}
