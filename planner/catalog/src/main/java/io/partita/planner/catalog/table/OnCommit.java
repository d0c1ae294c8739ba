package io.partita.planner.catalog.table;

import io.partita.engine.api.table.TableDefinition;
import java.util.stream.Stream;

/** What the end of a transaction does to a temporary table. */
public enum OnCommit {
    PRESERVE_ROWS,
    DELETE_ROWS,
    DROP;

    public static final String TAG = "partita.on_commit";

    public static OnCommit of(TableDefinition table) {
        return Stream.of(values())
                .filter(action -> action.name().equals(table.tags().get(TAG)))
                .findFirst()
                .orElse(PRESERVE_ROWS);
    }
}
