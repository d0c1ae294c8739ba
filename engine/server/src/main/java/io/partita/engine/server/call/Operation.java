package io.partita.engine.server.call;

import io.partita.engine.api.Pending;
import java.io.IOException;

/**
 * One operation of the protocol. Safe for any number of threads.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_Operations_Amazon_DynamoDB.html">API
 * reference</a>.
 */
public interface Operation {

    /** As {@code X-Amz-Target} names it, without the version. */
    String name();

    /**
     * Reads the request, checks it, and does what it asks.
     *
     * @throws io.partita.engine.server.error.ServiceException if it is refused
     * @throws io.partita.engine.api.error.StoreException if the store refuses it
     * @throws IOException if the request is no JSON
     */
    Answer answer(Call call) throws IOException;

    /** Whether it follows {@link Call#snapshot}. */
    default boolean readsSnapshots() {
        return false;
    }

    /** Whether {@link #begin} is worth trying. */
    default boolean isAsynchronous() {
        return false;
    }

    /**
     * Does what {@link #answer} does without keeping the thread waiting; fails as it does, or with UNAVAILABLE if it takes waiting.
     *
     * @param call one that may not wait
     */
    default Pending<Answer> begin(Call call) throws IOException {
        return Pending.refused();
    }
}
