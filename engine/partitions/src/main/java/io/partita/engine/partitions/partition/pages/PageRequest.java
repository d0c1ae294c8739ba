package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * What to read of one partition for one page.
 *
 * @param keyspace the table's items or one of its indexes
 * @param range what of the keyspace
 * @param bounds when the page is full
 */
public record PageRequest(Keyspace keyspace, KeyRange range, boolean descending, Evaluation evaluation, Bounds bounds) {

    /** The request for the stored items, after the reducer has declined. */
    PageRequest unreduced() {
        return new PageRequest(
                keyspace,
                range,
                descending,
                new Evaluation(evaluation.filter, evaluation.projection, evaluation.countOnly, evaluation.fetchFrom),
                new Bounds(bounds.entries, Math.min(bounds.bytes, Bounds.PAGE_BYTES)));
    }

    /**
     * When a page is full.
     *
     * @param entries the most entries to evaluate
     * @param bytes evaluation stops when the entries have come to as many bytes
     */
    public record Bounds(int entries, long bytes) {
        /** The most bytes of entries evaluated for a page of stored items: 1 MB. */
        public static final long PAGE_BYTES = 1L << 20;
    }

    /**
     * What to do with each entry.
     *
     * @param filter what to keep, or null for everything
     * @param countOnly whether only the counts are wanted
     * @param fetchFrom the items of the table, to be evaluated in place of the entries of a local index that does not
     *     project all that is asked for, or null
     * @param reducer of the projected items, or null
     */
    public record Evaluation(
            @Nullable Condition filter,
            Projection projection,
            boolean countOnly,
            @Nullable Keyspace fetchFrom,
            @Nullable Reducer reducer) {
        /** An evaluation that returns the stored items. */
        public Evaluation(
                @Nullable Condition filter, Projection projection, boolean countOnly, @Nullable Keyspace fetchFrom) {
            this(filter, projection, countOnly, fetchFrom, null);
        }
    }
}
