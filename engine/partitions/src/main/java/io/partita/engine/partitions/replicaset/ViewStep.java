package io.partita.engine.partitions.replicaset;

import io.partita.engine.partitions.keyspace.KeyRanges;
import java.time.Duration;
import java.util.List;

/** A step in the life of a view: the part of a snapshot that one replica holds in memory. */
public sealed interface ViewStep {

    /** The same in all replica sets of a snapshot; never 0. */
    long id();

    /**
     * Freezes the state of the leader, with all that was acknowledged before.
     *
     * @param lease after which the view ends if it is neither read nor renewed
     */
    record Open(long id, KeyRanges ranges, Duration maxAge, Duration lease) implements ViewStep {}

    /**
     * Closes the time of the snapshot, and finishes the transactions that commit at or before it.
     *
     * @param indexedTables whose changes up to then have to be in their global indexes afterwards
     * @param seals whether {@link Seal} follows at once, because the snapshot has no global index
     */
    record Settle(long id, long time, List<Integer> indexedTables, boolean seals) implements ViewStep {}

    /** Completes the view, after all replica sets have settled. */
    record Seal(long id) implements ViewStep {}

    record Renew(long id) implements ViewStep {}

    record Release(long id) implements ViewStep {}
}
