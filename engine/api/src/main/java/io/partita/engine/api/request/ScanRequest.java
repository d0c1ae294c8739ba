package io.partita.engine.api.request;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.table.KeySchema;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of one segment of a table or index (Scan). The segments of one total are disjoint and
 * together are the whole.
 *
 * @param index the index to read, or null for the table itself
 * @param segment from 0 to totalSegments - 1
 * @param totalSegments from 1 to 1,000,000
 * @param range of an ordered table or index, what to read in the order of its key, as the only segment; or null to read
 *     everything in no order
 */
public record ScanRequest(
        String table,
        @Nullable String index,
        int segment,
        int totalSegments,
        ReadOptions options,
        @Nullable OrderedRange range) {

    /** A scan as DynamoDB has it. */
    public ScanRequest(String table, @Nullable String index, int segment, int totalSegments, ReadOptions options) {
        this(table, index, segment, totalSegments, options, null);
    }

    /** The read of a range. */
    public static ScanRequest of(String table, @Nullable String index, OrderedRange range, ReadOptions options) {
        return new ScanRequest(table, index, 0, 1, options, range);
    }

    /** The one item collection that it reads of a key, or null. Such a read counts as a Query. */
    public @Nullable KeyCondition collection(KeySchema key) {
        return range == null ? null : range.collection(key);
    }

    public ScanRequest withTable(String newTable) {
        return new ScanRequest(newTable, index, segment, totalSegments, options, range);
    }

    public ScanRequest withOptions(ReadOptions newOptions) {
        return new ScanRequest(table, index, segment, totalSegments, newOptions, range);
    }
}
