package io.partita.engine.api.request;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a batch of writes answers.
 *
 * @param unprocessed writes that were not done and should be sent again
 */
public record BatchWriteResponse(List<WriteRequest> unprocessed, Consumed consumed) {
    /** Answers a batch from the outcomes of its writes. A passing obstacle fails the batch only if none of its writes was done. */
    public static BatchWriteResponse of(BatchWriteRequest request, List<WriteOutcome> outcomes) {
        List<WriteRequest> unprocessed = new ArrayList<>();
        Consumed consumed = Consumed.NOTHING;
        StoreException failure = null;
        StoreException ofAll = null;
        for (int i = 0; i < outcomes.size(); i++) {
            try {
                consumed = consumed.plus(outcomes.get(i).response().consumed());
            } catch (StoreException e) {
                if (isPostponed(e)) {
                    unprocessed.add(request.writes().get(i));
                    ofAll = e.code() != ErrorCode.THROTTLED || e.throttling() != null ? e : ofAll;
                } else if (failure == null || e.code().outcome() == ErrorCode.Outcome.UNKNOWN) {
                    failure = e;
                }
            }
        }
        if (failure != null) {
            throw failure;
        } else if (ofAll != null && unprocessed.size() == outcomes.size()) {
            throw ofAll;
        }
        return new BatchWriteResponse(unprocessed, consumed);
    }

    private static boolean isPostponed(StoreException failure) {
        return failure.code() == ErrorCode.THROTTLED
                || failure.code() == ErrorCode.UNAVAILABLE
                || failure.code() == ErrorCode.TRANSACTION_CONFLICT;
    }
}
