package io.partita.engine.messaging;

import io.partita.engine.api.Pending;
import org.jspecify.annotations.Nullable;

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

    /**
     * Answers a small read on the thread of its connection, which saves two hand-overs between threads. It must wait for nothing, and change nothing.
     *
     * @param mayUseDisk false if other requests have come with this one, whose reads of the disk should not follow each other
     * @return null if the request is left to {@link #handle}
     */
    default byte @Nullable [] answerAtOnce(byte[] request, boolean mayUseDisk) {
        return null;
    }
}
