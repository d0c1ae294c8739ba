package io.partita.engine.messaging;

import io.partita.engine.api.Pending;

/** Answers requests of other processes. Called by any number of threads at once, of the executor that was given for it. */
@FunctionalInterface
public interface MessageHandler {

    /**
     * Answers a request, now or later. What the sender should know of a failure is put into the answer: a result that fails
     * leaves the sender with an unknown outcome.
     *
     * @param request as it was sent; checked against damage on the way, but not against malice
     */
    Pending<byte[]> handle(byte[] request);
}
