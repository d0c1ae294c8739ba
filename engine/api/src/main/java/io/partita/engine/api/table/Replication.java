package io.partita.engine.api.table;

import io.partita.engine.api.error.StoreException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The place of a table in a global table.
 *
 * @param id the same in all regions; empty in the descriptions of an endpoint
 * @param region the name of this region; empty in the descriptions of an endpoint
 * @param others the other regions, by name. One is CREATING until it has the items of this region
 */
public record Replication(String id, String region, Map<String, TableDescription.Status> others) {
    /** Of a table that lies in one region. */
    public static final Replication NONE = new Replication("", "", Map.of());

    public Replication {
        others = Collections.unmodifiableMap(new TreeMap<>(others));
    }

    public boolean isGlobal() {
        return !others.isEmpty();
    }

    /** Refuses something with VALIDATION if the table is global. */
    public void refuse(String table, String what) {
        if (isGlobal()) {
            throw StoreException.validation("Table " + table + " has replicas in other regions, so it cannot " + what
                    + "; drop the replicas first");
        }
    }
}
