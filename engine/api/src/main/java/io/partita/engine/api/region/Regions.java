package io.partita.engine.api.region;

import io.partita.engine.api.error.StoreException;
import java.util.List;

/** The global tables of a store. Safe for any number of threads; every failure is a {@link StoreException}. */
public interface Regions {
    /** How far the changes of this region have come in each other region of a table. */
    List<RegionReplica> replicas(String table);

    /** Answers the message of another region about a table. */
    byte[] exchange(String table, byte[] message);
}
