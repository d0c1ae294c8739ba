package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.util.ArrayList;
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

    /** The keys on which a page depends: its ranges, as far as it has come. */
    public List<KeyRange> rangesUpTo(@Nullable Item lastKey) {
        byte[] last = lastKey == null ? null : keyspace.keyOf(lastKey);
        if (last == null) {
            return ranges;
        }
        List<KeyRange> read = new ArrayList<>(ranges.size());
        for (KeyRange range : ranges) {
            byte[] end = descending ? last.clone() : KeyRange.ofKey(last).to();
            if (ranges.size() > 1) {
                // A merge has come to the same key in each bucket.
                System.arraycopy(range.from(), 0, end, 0, Keyspace.KEY_AT);
            }
            read.add(range.intersection(descending ? new KeyRange(end, range.to()) : new KeyRange(range.from(), end)));
        }
        return read;
    }

    /** The same request for fewer entries. */
    public PageRequest upTo(int entries) {
        return new PageRequest(keyspace, ranges, descending, evaluation, new Bounds(entries, bounds.bytes));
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
