package io.partita.engine.partitions.replicaset;

import io.partita.engine.partitions.keyspace.KeyRanges;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A step in the life of a view: the part of a snapshot that one replica holds in memory. */
public sealed interface ViewStep {

    /** The same in all replica sets of a snapshot; never 0. */
    long id();

    /** What decides which writes a snapshot has. */
    enum Basis {
        /** Their commit times. Across replica sets, these follow real time only as closely as the clocks agree. */
        COMMIT_TIME,
        /** A moment of real time during {@link Open}, for a snapshot of one replica set. */
        OWN_MOMENT,
        /** A moment of real time between {@link Open} and {@link Settle}, while no item of the snapshot changes. */
        COMMON_MOMENT,
        /** A moment of real time between {@link Mark} and {@link CheckMark}, which has the writes up to the time of the marks. */
        MARKED_MOMENT
    }

    /**
     * Freezes the state of the leader, with all that was acknowledged before. Answers the time of the set, or an offer for the time of a mark.
     *
     * @param turn of its pause, or null if no write may wait for it
     * @param lease after which the view ends if it is neither read nor renewed
     */
    record Open(
            long id, WritePauses.@Nullable Turn turn, KeyRanges ranges, Basis basis, Duration maxAge, Duration lease)
            implements ViewStep {}

    /**
     * Puts a mark into the log, in place of an earlier one of this view.
     *
     * @param replicaSetIds all that get this mark
     */
    record Mark(long id, long time, List<Integer> replicaSetIds) implements ViewStep {}

    /**
     * Follows when all sets have the mark. Answers an offer for another mark, negated if a write has overtaken this one. Fails with TRANSACTION_CONFLICT if
     * a transaction on items of the view has a participant without the mark.
     */
    record CheckMark(long id) implements ViewStep {}

    /**
     * Closes a time, and finishes the transactions that commit at or before it. For a common moment, it fails with TRANSACTION_CONFLICT if a
     * write has overtaken the view.
     *
     * @param time 0 if each set keeps the time at which it froze its view, which saves a write to its log
     * @param indexedTables whose changes up to then have to be in their global indexes afterwards
     * @param seals whether {@link Seal} follows at once, because the snapshot has no global index
     */
    record Settle(long id, long time, List<Integer> indexedTables, boolean seals) implements ViewStep {}

    /** Ends the pause of writes, after all replica sets have settled. */
    record Resume(long id) implements ViewStep {}

    /** Ends the pause of writes and completes the view, after all replica sets have settled. */
    record Seal(long id) implements ViewStep {}

    record Renew(long id) implements ViewStep {}

    record Release(long id) implements ViewStep {}
}
