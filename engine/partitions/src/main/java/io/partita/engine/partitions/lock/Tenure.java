package io.partita.engine.partitions.lock;

import io.partita.engine.api.lock.Lock;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.TokenHomes;

/**
 * The time in which one leader is responsible for the same locks.
 *
 * @param term in which this replica leads, or 0
 */
public record Tenure(int replicaSetId, long term, TokenHomes homes) {
    /** The only replica of one process never has a predecessor. */
    public static final Tenure ALONE = new Tenure(ClusterState.METADATA_SET_ID, 1, TokenHomes.INITIAL);

    boolean continues(Tenure earlier) {
        return term == earlier.term && homes.epoch() == earlier.homes.epoch();
    }

    /** A router may learn of new homes earlier or later than this replica does. */
    boolean covers(Lock row) {
        return term > 0 && LockRouter.homeOf(row, homes) == replicaSetId;
    }
}
