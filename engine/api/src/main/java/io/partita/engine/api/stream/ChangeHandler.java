package io.partita.engine.api.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code partita trigger --class} calls with the changes of a table. The class needs a public constructor without parameters.
 *
 * <p>One instance gets the batches of several shards at the same time, and those of one shard one after the other. A batch may come again.
 */
@FunctionalInterface
public interface ChangeHandler {
    /**
     * Handles changes, which are in their order for each item.
     *
     * @throws FailedAt if the changes before one of them are handled; any other exception fails the whole batch
     */
    void handle(List<StreamRecord> changes) throws Exception;

    /** A batch has failed from one of its changes on. */
    final class FailedAt extends Exception {
        private static final long serialVersionUID = 1L;

        private final String sequenceNumber;

        /** @param cause may be null */
        public FailedAt(String sequenceNumber, @Nullable Throwable cause) {
            super("the change " + sequenceNumber + " has failed" + (cause == null ? "" : ": " + cause), cause);
            this.sequenceNumber = sequenceNumber;
        }

        public String sequenceNumber() {
            return sequenceNumber;
        }
    }
}
