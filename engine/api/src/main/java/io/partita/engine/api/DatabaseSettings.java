package io.partita.engine.api;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a database gives to the connections that name no values of their own. The values are options of the table that marks the database,
 * so each node has them in its catalog, and a backup has them with that table.
 *
 * @param areKept whether the store can keep settings, as only Partita's engine can
 * @param values by the names of their connection properties
 */
public record DatabaseSettings(boolean areKept, Map<String, String> values) {
    public static final String DIALECT = "dialect";
    public static final String TIME_ZONE = "timeZone";
    public static final List<String> NAMES = List.of(DIALECT, TIME_ZONE);

    public static final DatabaseSettings OF_OTHER_STORE = new DatabaseSettings(false, Map.of());

    private static final String OPTION = "partita.default.";

    /** Nodes and drivers of 0.6.0 have today's meaning only in a database with this edition. This release writes it, and never reads it. */
    private static final String EDITION = "edition";

    private static final int ONLY_EDITION = 3;
    private static final String NEWEST_EDITION = "newestEdition";

    public DatabaseSettings {
        values = Map.copyOf(values);
    }

    /** Returns the values in the schema record of a mark. */
    public static Map<String, String> in(TableSchema mark) {
        return NAMES.stream()
                .filter(name -> mark.options().containsKey(OPTION + name))
                .collect(Collectors.toMap(name -> name, name -> mark.options().get(OPTION + name)));
    }

    /** Returns the schema record of a mark with these values, and no others. */
    public static TableSchema into(TableSchema mark, Map<String, String> values) {
        Map<String, String> options = new HashMap<>(mark.options());
        NAMES.forEach(name -> options.compute(OPTION + name, (option, old) -> values.get(name)));
        options.put(OPTION + EDITION, String.valueOf(ONLY_EDITION));
        return mark.withOptions(options);
    }

    /**
     * Reads what {@link #encode} has made.
     *
     * @throws IllegalArgumentException for any other document
     */
    public static DatabaseSettings decode(StoredMap document) {
        return new DatabaseSettings(
                document.integer(NEWEST_EDITION) > 0,
                NAMES.stream().filter(document::has).collect(Collectors.toMap(name -> name, document::text)));
    }

    public Item encode() {
        Map<String, AttributeValue> all = new HashMap<>(Map.of(
                NEWEST_EDITION,
                AttributeValue.of(areKept ? ONLY_EDITION : 0),
                EDITION,
                AttributeValue.of(String.valueOf(ONLY_EDITION))));
        values.forEach((name, value) -> all.put(name, AttributeValue.of(value)));
        return Item.of(all);
    }
}
