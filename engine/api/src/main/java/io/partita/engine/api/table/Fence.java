package io.partita.engine.api.table;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * A fencing token: it ties requests to one version of the schema record of a table. A client that holds a table through its record
 * sends its writes behind the fence. After another client has replaced the record, the store refuses those writes, whichever
 * table or index they concern.
 */
public interface Fence {
    /** Carries a fence to a Partita server, as the version, a space and the name of the table. */
    String HEADER = "X-Partita-Fence";

    /** Refuses nothing. An embedded store needs no fence, because no client can be paused without the others. */
    Fence NONE = new Fence() {
        @Override
        public <T> T around(Supplier<T> calls) {
            return calls.get();
        }
    };

    /**
     * Makes calls to the store in this thread. Each request of theirs that changes something fails with {@code
     * StoreException.isSchemaChanged} if the record has another version by then.
     */
    <T> T around(Supplier<T> calls);

    /** Fails as a write behind this fence would. */
    default void check() {}

    /**
     * For how long after a change of the record the store may still acknowledge writes for the version before. It is zero unless
     * the clients have to check the version, because the endpoint cannot.
     */
    default Duration delay() {
        return Duration.ZERO;
    }
}
