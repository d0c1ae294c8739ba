package io.partita.engine.api.request;

import java.util.List;

/**
 * What a transaction of writes answers.
 *
 * @param writes an answer for each write, in the order of the request, without attributes. Where the request was done before, they have
 *     consumed read units, and no write units
 */
public record TransactWriteResponse(List<WriteResponse> writes) {
    public TransactWriteResponse {
        writes = List.copyOf(writes);
    }

    /** The capacity that all writes have consumed. */
    public Consumed consumed() {
        Consumed sum = Consumed.NOTHING;
        for (WriteResponse write : writes) {
            sum = sum.plus(write.consumed());
        }
        return sum;
    }
}
