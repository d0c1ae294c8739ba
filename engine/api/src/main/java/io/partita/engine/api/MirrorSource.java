package io.partita.engine.api;

import io.partita.engine.api.mirror.TableExport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Tables of an endpoint that are to be mirrored.
 *
 * @param address for people, so without credentials
 * @param opener gives a store that the engine closes
 * @param maxLag the age from which on a mirror answers no query
 * @param readRate read units in a second for a fill; 0 for half of the provisioned units, and no limit on demand
 * @param exports by the names of the tables that are filled from one
 */
public record MirrorSource(
        String address,
        Supplier<ItemStore> opener,
        List<String> tables,
        Duration maxLag,
        long readRate,
        Map<String, TableExport> exports) {

    public static final int MAX_LAG_SECONDS = 60;

    /** An idle follower notes its progress every second. */
    public static final int LEAST_LAG_SECONDS = 3;

    public MirrorSource {
        tables = List.copyOf(tables);
        exports = Map.copyOf(exports);
    }
}
