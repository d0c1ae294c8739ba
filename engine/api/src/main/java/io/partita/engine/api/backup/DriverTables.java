package io.partita.engine.api.backup;

import java.util.List;
import java.util.Set;

/** What backups make of the tables that the driver keeps for itself. */
public final class DriverTables {
    /** They hold the views and sequences, so they have a history as long as another table has one. */
    public static final List<String> DEFINITIONS = List.of("partita_sequences", "partita_views");

    /** What the names of the tables begin with that hold guards, and the copies of a table whose key is being changed. */
    public static final String GUARDS = "partita_guards_";

    public static final String NEXT = "partita_next_";
    public static final String FORMER = "partita_former_";

    private static final Set<String> PASSING =
            Set.of("partita_locks", "partita_row_locks", "partita_columns", "partita_triggers");

    private DriverTables() {}

    /** Whether a table means nothing in a restored database: locks, samples, positions in streams, and guards, which are rebuilt. */
    public static boolean isPassing(String table) {
        return PASSING.contains(table) || table.startsWith(GUARDS);
    }

    /** Whether a table belongs to another one, so that SQL does not list it. */
    public static boolean isCompanion(String table) {
        return table.startsWith(GUARDS) || table.startsWith(NEXT) || table.startsWith(FORMER);
    }
}
