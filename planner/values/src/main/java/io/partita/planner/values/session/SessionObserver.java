package io.partita.planner.values.session;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.lock.Lock;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The entry of a session in the registry, as its statements see it. Safe to share between threads. */
public interface SessionObserver {
    /** Stands in where a statement runs in the driver. */
    SessionObserver NONE = new SessionObserver() {};

    /** A transaction or a connection with locks. Any thread may ask. */
    interface LockHolder {
        Stream<Lock> held();

        /** Names the row or table of a lock. */
        String describe(Lock lock);
    }

    /** The number of the session, or 0. */
    default int number() {
        return 0;
    }

    default void add(LockHolder holder) {}

    default void remove(LockHolder holder) {}

    /** Notes that the session waits for a lock, until {@link #endWait}. */
    default void beginWait(Lock lock, Function<Lock, String> names) {}

    default void endWait() {}

    /** The rows of {@code pg_cursors}. */
    default List<Map<String, Object>> cursors() {
        return List.of();
    }

    /** The rows of {@code pg_prepared_statements}. */
    default List<Map<String, Object>> preparedStatements() {
        return List.of();
    }

    /** Asks the registry that has this session. Except in a gateway, the way leads through the store, whose server applies the policies. */
    default ActivityReport ask(ItemStore store, ActivityRequest request) {
        return store.activity(request);
    }
}
