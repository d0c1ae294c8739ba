package io.partita.jdbc.older;

import io.partita.planner.catalog.older.OlderStatements;
import java.util.Optional;

/** What a tool needs to load a dump that a release before 0.7.0 has written. The comments of such a dump do not nest. */
public final class OlderDump {
    /** What the second line of such a dump begins with. */
    public static final String TITLE = "-- A dump of Partita.";

    private OlderDump() {}

    /** Returns the statement that means the same today, or nothing for one that only chooses an edition. */
    public static Optional<String> translated(String statement) {
        return OlderStatements.translated(statement);
    }
}
