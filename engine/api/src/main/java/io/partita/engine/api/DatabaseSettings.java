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
 * @param newestEdition the newest edition that the engine has, or 0 if the store is not Partita's
 * @param values by the names of their connection properties
 */
public record DatabaseSettings(int newestEdition, Map<String, String> values) {
    public static final String EDITION = "edition";
    public static final String DIALECT = "dialect";
    public static final String TIME_ZONE = "timeZone";
    public static final List<String> NAMES = List.of(EDITION, DIALECT, TIME_ZONE);

    public static final int NEWEST_EDITION = 3;

    /** A database that is created in an earlier edition stores nothing, and neither does an engine that lacks this one. */
    private static final int FIRST_STORED_EDITION = 3;

    public static final DatabaseSettings OF_OTHER_STORE = new DatabaseSettings(0, Map.of());
    public static final DatabaseSettings OF_OLDER_SERVER = new DatabaseSettings(FIRST_STORED_EDITION - 1, Map.of());

    private static final String OPTION = "partita.default.";

    public DatabaseSettings {
        values = Map.copyOf(values);
    }

    /** Returns what a database stores when it is created in an edition and a dialect. */
    public static Map<String, String> ofNew(int edition, String dialect) {
        return edition < FIRST_STORED_EDITION ? Map.of() : Map.of(EDITION, String.valueOf(edition), DIALECT, dialect);
    }

    /** Adds the values that the database lacks. */
    public DatabaseSettings orElse(Map<String, String> fallback) {
        Map<String, String> all = new HashMap<>(fallback);
        all.putAll(values);
        return new DatabaseSettings(newestEdition, all);
    }

    /** Whether the store can keep settings. */
    public boolean areKept() {
        return newestEdition >= FIRST_STORED_EDITION;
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
        return mark.withOptions(options);
    }

    /**
     * Reads what {@link #encode} has made.
     *
     * @throws IllegalArgumentException for any other document
     */
    public static DatabaseSettings decode(StoredMap document) {
        return new DatabaseSettings(
                document.integer("newestEdition"),
                NAMES.stream().filter(document::has).collect(Collectors.toMap(name -> name, document::text)));
    }

    public Item encode() {
        Map<String, AttributeValue> all = new HashMap<>(Map.of("newestEdition", AttributeValue.of(newestEdition)));
        values.forEach((name, value) -> all.put(name, AttributeValue.of(value)));
        return Item.of(all);
    }
}
