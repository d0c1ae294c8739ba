package io.partita.engine.partitions.transaction;

import io.partita.engine.partitions.command.TransactionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The shares that replica sets may forget, because all participants have finished them. They go along with the next transaction of each set, and
 * so cost no command of their own. Recovery removes those for which none comes. Safe for any number of threads.
 */
final class FinishedShares {

    private final Map<Integer, List<TransactionId>> bySet = new HashMap<>();

    synchronized void add(int replicaSetId, TransactionId id) {
        bySet.computeIfAbsent(replicaSetId, unused -> new ArrayList<>()).add(id);
    }

    synchronized List<TransactionId> take(int replicaSetId) {
        return Objects.requireNonNullElse(bySet.remove(replicaSetId), List.of());
    }
}
