package io.partita.engine.accelerator.group;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One call of a store that writes items, in a form that a replica can send to its primary.
 *
 * @param token of a transaction, or null
 */
record WriteCall(
        Kind kind, List<WriteRequest> writes, @Nullable RequestToken token) {

    /** The method of the store. */
    enum Kind {
        WRITE,
        WRITE_EACH,
        BATCH_WRITE,
        TRANSACT_WRITE,
        COMMIT
    }

    /** Makes the call. The outcomes of a batch end with one more, which has its capacity; that is the only one of a commit. */
    List<WriteOutcome> on(ItemStore store) {
        return switch (kind) {
            case WRITE -> List.of(new WriteOutcome.Done(store.write(writes.get(0))));
            case WRITE_EACH -> store.writeEach(writes);
            case BATCH_WRITE -> outcomes(store.batchWrite(new BatchWriteRequest(writes)));
            case TRANSACT_WRITE ->
                store.transactWrite(new TransactWriteRequest(writes, token)).writes().stream()
                        .<WriteOutcome>map(WriteOutcome.Done::new)
                        .toList();
            case COMMIT -> List.of(done(store.commit(new TransactWriteRequest(writes, token))));
        };
    }

    private List<WriteOutcome> outcomes(BatchWriteResponse response) {
        List<WriteOutcome> outcomes = new ArrayList<>();
        for (WriteRequest write : writes) {
            outcomes.add(
                    response.unprocessed().contains(write)
                            ? new WriteOutcome.Failed(
                                    new StoreException(ErrorCode.THROTTLED, "The write is unprocessed"))
                            : done(Consumed.NOTHING));
        }
        outcomes.add(done(response.consumed()));
        return outcomes;
    }

    private static WriteOutcome done(Consumed consumed) {
        return new WriteOutcome.Done(new WriteResponse(null, consumed));
    }

    /** The answer to a batch that has these outcomes. */
    BatchWriteResponse batchResponse(List<WriteOutcome> outcomes) {
        return new BatchWriteResponse(
                IntStream.range(0, writes.size())
                        .filter(i -> outcomes.get(i) instanceof WriteOutcome.Failed)
                        .mapToObj(writes::get)
                        .toList(),
                outcomes.get(writes.size()).response().consumed());
    }
}
