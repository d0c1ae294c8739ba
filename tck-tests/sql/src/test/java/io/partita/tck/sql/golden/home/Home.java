package io.partita.tck.sql.golden.home;

import java.util.Map;

/** Where a golden file is run: a database of its own. */
public interface Home {
    /** Makes the database and says its URL. */
    String open();

    /** Takes the database away. */
    void close();

    /** What its connections have unless a statement has others. */
    default Map<String, String> properties() {
        return Map.of();
    }

    /** Whether its plans and units are those of Partita's engine. */
    default boolean hasSameCosts() {
        return !properties().containsKey("cache");
    }

    /** Whether Partita's engine is behind it, and so the {@link EngineDefaults} apply. */
    default boolean hasEngineDefaults() {
        return true;
    }

    /** Whether the keys of its SQL tables are ordered unless a statement says otherwise. */
    default boolean hasOrderedKeys() {
        return true;
    }

    /** A database that is there when somebody connects to it. */
    static Home at(String url) {
        return at(url, Map.of());
    }

    /** The same with properties of its connections. */
    static Home at(String url, Map<String, String> properties) {
        return new Home() {
            @Override
            public Map<String, String> properties() {
                return properties;
            }

            @Override
            public String open() {
                return url;
            }

            @Override
            public void close() {
                // Its last connection has closed it.
            }
        };
    }
}
