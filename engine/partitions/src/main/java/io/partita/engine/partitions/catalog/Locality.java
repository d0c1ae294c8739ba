package io.partita.engine.partitions.catalog;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import java.util.Map;

/**
 * Whether a cluster keeps a table in one replica set, and why. Its partitions may still be on their way.
 *
 * @param home the replica set of a colocated table, or -1
 */
public record Locality(int home, Cause cause) {

    /** Of document tables, of the tables of earlier releases, and in a single engine. */
    public static final Locality NONE = spread(Cause.NONE);

    /** The catalog stores these names. */
    public enum Cause {
        NONE("a document table, or older than colocation"),
        NEW("the default for SQL tables"),
        OPTION("the option placement"),
        SIZE("it has outgrown its share of the replica set"),
        LOAD("its leader was saturated, and another node had room");

        private final String words;

        Cause(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    public static Locality spread(Cause cause) {
        return new Locality(-1, cause);
    }

    public boolean isColocated() {
        return home >= 0;
    }

    AttributeValue encode() {
        return DefinitionEncoding.document(
                Map.of("home", AttributeValue.of(home), "cause", AttributeValue.of(cause.name())));
    }

    static Locality decode(StoredMap document) {
        return new Locality(document.integer("home"), Cause.valueOf(document.text("cause")));
    }
}
