package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The replica sets of a cluster, by their ids. */
@FunctionalInterface
public interface ReplicaSets {

    /**
     * The replica set of an id.
     *
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if none is known
     */
    ReplicaSet set(int id);

    /** Starts the checks of an optimistic read, by replica set. The caller waits for the answers in their order. */
    default List<Pending<Boolean>> check(Map<Integer, ReadCheck> checks) {
        List<Pending<Boolean>> answers = new ArrayList<>(checks.size());
        checks.forEach((id, check) -> answers.add(set(id).check(check)));
        return answers;
    }

    /**
     * Whether all checks of an optimistic read pass.
     *
     * @param mayShare whether they may wait a moment, to be sent with those of other reads
     */
    default boolean confirm(Map<Integer, ReadCheck> checks, boolean mayShare) {
        // Every check runs to its end, because it finishes the transactions that would overtake the next attempt.
        boolean isConfirmed = true;
        for (Pending<Boolean> answer : check(checks)) {
            isConfirmed &= answer.get();
        }
        return isConfirmed;
    }
}
