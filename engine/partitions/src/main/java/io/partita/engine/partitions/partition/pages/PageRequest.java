package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to read of one partition for one page.
 *
 * @param keyspace the table's items or one of its indexes
 * @param ranges what of the keyspace. Several are stretches of buckets in one replica set, which are merged by key
 * @param bounds when the page is full
 */
public record PageRequest(
        Keyspace keyspace, List<KeyRange> ranges, boolean descending, Evaluation evaluation, Bounds bounds) {

    public PageRequest {
        ranges = List.copyOf(ranges);
        if (ranges.isEmpty() || ranges.size() > KeySchema.BUCKETS) {
            throw new IllegalArgumentException("a page of " + ranges.size() + " ranges");
        }
    }

    /** A page of one range. */
    public PageRequest(Keyspace keyspace, KeyRange range, boolean descending, Evaluation evaluation, Bounds bounds) {
        this(keyspace, List.of(range), descending, evaluation, bounds);
    }

    /** The range of a request that has only one. */
    public KeyRange range() {
        return ranges.get(0);
    }

    /** The request for the stored items, after the reducer has declined. */
    PageRequest unreduced() {
        return new PageRequest(
                keyspace,
                ranges,
                descending,
                new Evaluation(
                        evaluation.filter,
                        evaluation.projection,
                        evaluation.countOnly,
                        evaluation.fetchFrom,
                        null,
                        evaluation.skipsNulls),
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
     * @param skipsNulls whether entries with NULL in their key are passed over, as if the index were sparse
     */
    public record Evaluation(
            @Nullable Condition filter,
            Projection projection,
            boolean countOnly,
            @Nullable Keyspace fetchFrom,
            @Nullable Reducer reducer,
            boolean skipsNulls) {
        /** An evaluation that returns the stored items. */
        public Evaluation(
                @Nullable Condition filter, Projection projection, boolean countOnly, @Nullable Keyspace fetchFrom) {
            this(filter, projection, countOnly, fetchFrom, null, false);
        }
    }
}
