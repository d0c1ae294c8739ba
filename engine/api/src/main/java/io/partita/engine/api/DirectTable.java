package io.partita.engine.api;

import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetResponse;
import java.util.List;

/** A table of an engine in this process, resolved once for many reads by key. They see the latest commit, and count as their requests would. Safe for any number of threads. */
public interface DirectTable {
    /** Whether no definition has changed since it was resolved. */
    boolean isCurrent();

    /** Reads a whole item. Consistency decides only its cost. */
    GetResponse get(PrimaryKey key, boolean consistent);

    /** Reads the whole items of 1 to 100 distinct keys from one state, as {@link ItemStore#batchGet} does. */
    BatchGetResponse getEach(List<PrimaryKey> keys, boolean consistent);
}
