package io.partita.engine.api.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Does the writes of clients that know nothing of a table's rules, together with the hidden keys, guards and links that they entail.
 * Answers and failures are those of {@link ItemStore}. Safe to share between threads.
 */
public interface Gate {

    /** The query layer provides gates; found with {@link ServiceLoader}. */
    interface Provider {
        /** A gate before an engine in this process, which stays the caller's. It starts no threads. */
        Gate before(ItemStore store, InstantSource clock);
    }

    /** The gate before an engine in this process, or null if the class path lacks the query layer. */
    static @Nullable Gate find(ItemStore store, InstantSource clock) {
        return ServiceLoader.load(Provider.class, Gate.class.getClassLoader())
                .findFirst()
                .map(provider -> provider.before(store, clock))
                .orElse(null);
    }

    /** As {@link ItemStore#writeEach}. */
    List<WriteOutcome> writeEach(List<WriteRequest> writes);

    /** As {@link ItemStore#transactWrite}. What the writes entail does not count towards its limits. */
    TransactWriteResponse transactWrite(TransactWriteRequest request);

    /** Does deletes that streams show as expiry. It waits for no other writer, because the next sweep finds the items again. */
    List<WriteOutcome> expire(List<WriteRequest> deletes);

    /** As {@link ItemStore#children}, without regard to rights. */
    Children children(ChildrenRequest request);

    /** The time between two calls of {@link #recover}. */
    Duration RECOVERY_PAUSE = Duration.ofSeconds(1);

    /** Finishes or takes back the commits and changes of tables whose owners have been silent for a lease, as earlier calls have seen. */
    void recover();
}
