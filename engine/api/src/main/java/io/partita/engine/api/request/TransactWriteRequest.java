package io.partita.engine.api.request;

import io.partita.engine.api.draft.Publication;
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
 * @param source what the gate has made the writes of, or null if they are the client's own
 * @param publication the forks that a commit publishes, or null. With it, there may be no writes
 */
public record TransactWriteRequest(
        List<WriteRequest> writes,
        @Nullable RequestToken token,
        @Nullable RangeReads reads,
        @Nullable Source source,
        @Nullable Publication publication) {
    public static final int MAX_WRITES = 100;

    /** The most bytes of all items together: 4 MB. */
    public static final int MAX_BYTES = 4 << 20;

    public TransactWriteRequest {
        writes = List.copyOf(writes);
    }

    public TransactWriteRequest(List<WriteRequest> writes, @Nullable RequestToken token) {
        this(writes, token, null);
    }

    public TransactWriteRequest(List<WriteRequest> writes, @Nullable RequestToken token, @Nullable RangeReads reads) {
        this(writes, token, reads, null);
    }

    public TransactWriteRequest(
            List<WriteRequest> writes,
            @Nullable RequestToken token,
            @Nullable RangeReads reads,
            @Nullable Source source) {
        this(writes, token, reads, source, null);
    }

    public TransactWriteRequest withWrites(List<WriteRequest> others) {
        return new TransactWriteRequest(others, token, reads, source, publication);
    }

    /** The present and the future names of the tables that its publication concerns. */
    public List<String> published() {
        return publication == null ? List.of() : publication.names().toList();
    }

    public TransactWriteRequest publishing(@Nullable Publication forks) {
        return new TransactWriteRequest(writes, token, reads, source, forks);
    }

    /**
     * What the gate was asked for. Only an engine in this process takes a request with a source.
     *
     * @param asked the writes for which the first ones of the request stand. The token belongs to these, because what they entail differs when they come again
     * @param isExpiry whether they delete expired items
     */
    public record Source(List<WriteRequest> asked, boolean isExpiry) {}

    /** The limit of this request as a TransactWriteItems. */
    public TransactionLimit limit() {
        return source == null ? TransactionLimit.AMAZON : TransactionLimit.PARTITA;
    }
}
