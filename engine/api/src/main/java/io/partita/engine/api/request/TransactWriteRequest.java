package io.partita.engine.api.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes and checks of several items, in any tables, of which all happen or none (TransactWriteItems).
 *
 * @param writes from 1 to {@link #MAX_WRITES}, or to the {@link TransactionLimit} of a commit; at most one for an
 *     item; they return no values
 * @param token makes a repeated request happen once, or null
 * @param reads what a commit depends on beside the conditions of its writes, or null. If a page has changed, the commit fails with
 *     TRANSACTION_CONFLICT
 */
public record TransactWriteRequest(
        List<WriteRequest> writes,
        @Nullable RequestToken token,
        @Nullable RangeReads reads) {
    public static final int MAX_WRITES = 100;

    /** The most bytes of all items together: 4 MB. */
    public static final int MAX_BYTES = 4 << 20;

    public TransactWriteRequest {
        writes = List.copyOf(writes);
    }

    public TransactWriteRequest(List<WriteRequest> writes, @Nullable RequestToken token) {
        this(writes, token, null);
    }
}
