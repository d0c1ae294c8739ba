package io.partita.shell.trigger;

import io.partita.engine.api.stream.StreamRecord;
import java.util.List;

/** What gets the batches of a trigger. Safe for any number of threads. */
@FunctionalInterface
public interface TriggerTarget {
    /**
     * Delivers a batch.
     *
     * @param events writes it as JSON
     * @throws Exception as {@link ChangeHandler#handle} does
     */
    void deliver(List<StreamRecord> changes, Events events) throws Exception;
}
