package io.partita.session.wire;

import io.partita.planner.model.session.Execution;
import java.util.List;

/**
 * The answer to a {@link SessionRequest}.
 *
 * @param tally of the execution so far, as the warnings are
 * @param definition the mark of the definition that the request has executed, or 0
 */
public record Reply(
        Payload payload,
        Execution.Tally tally,
        List<Execution.Warning> warnings,
        Held held,
        int openResults,
        long definition) {
    /** The payload, unless it is a failure, which is thrown. */
    public Payload orThrow() {
        if (payload instanceof Payload.Failed failed) {
            throw failed.failure().exception();
        }
        return payload;
    }

    /** What the transaction of the session has after the request. */
    public enum Held {
        /** Nothing, so it can go on at another node. */
        NOTHING,
        /** Only savepoints or a snapshot. */
        STATE,
        /** Writes, locks, or reads that its commit checks. */
        WORK
    }
}
