package io.partita.planner.catalog;

import io.partita.engine.api.table.TableSettings;
import io.partita.planner.catalog.table.SqlTable;
import java.util.Optional;

/** What belongs to one table, so that it would end if the rows moved into a successor. */
public final class TableTies {
    private TableTies() {}

    /** One of them, as a phrase for a message. */
    public static Optional<String> first(SqlCatalog catalog, SqlTable table) {
        TableSettings settings = table.definition().settings();
        if (settings.replication().isGlobal()) {
            return Optional.of("replicas");
        } else if (settings.stream().isOn()) {
            return Optional.of("a stream");
        } else if (settings.deletionProtected()) {
            return Optional.of("deletion protection");
        } else if (catalog.timeToLive(table.name()).attribute() != null) {
            return Optional.of("a time to live");
        }
        return catalog.hasHistory(table.name()) ? Optional.of("point-in-time recovery") : Optional.empty();
    }
}
