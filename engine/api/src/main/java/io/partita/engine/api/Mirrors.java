package io.partita.engine.api;

import io.partita.engine.api.mirror.MirrorState;
import java.util.List;

/** The mirrors of an engine in this process. Safe for any number of threads. */
public interface Mirrors {

    /**
     * Follows the tables of a source until the store is closed. A table that is followed in the same way already is passed over.
     *
     * @throws io.partita.engine.api.error.StoreException if a table is followed in another way, or if a single engine cannot begin a new mirror
     */
    void follow(MirrorSource source);

    /** The states of the tables that this process was asked to follow. */
    List<MirrorState> followed();

    /** Throws if a table is a mirror. */
    void checkWritable(String table);
}
