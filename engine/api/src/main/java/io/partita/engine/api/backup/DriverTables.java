package io.partita.engine.api.backup;

import java.util.List;
import java.util.Set;

/** What backups make of the tables that the driver keeps for itself. */
public final class DriverTables {
    /** They hold the views and sequences, so they have a history as long as another table has one. */
    public static final List<String> DEFINITIONS = List.of("partita_sequences", "partita_views");

    /** Locks, samples and positions in streams mean nothing in a restored database. */
    public static final Set<String> PASSING =
            Set.of("partita_locks", "partita_row_locks", "partita_columns", "partita_triggers");

    private DriverTables() {}
}
