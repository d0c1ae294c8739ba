package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import org.jspecify.annotations.Nullable;

/** The replica sets of which this process has a replica. Asked by any number of threads, often. */
public interface HostedReplicaSets {
    /** Of a process that has no replica. */
    HostedReplicaSets NONE = new HostedReplicaSets() {
        @Override
        public @Nullable ReplicaSet set(int id) {
            return null;
        }

        @Override
        public long appliedIndex(int id) {
            return 0;
        }

        @Override
        public @Nullable HostAndPort leader(int id) {
            return null;
        }
    };

    /** The set with the replica of this process, or null if it has none. */
    @Nullable
    ReplicaSet set(int id);

    /** The index of the last entry of the log that the replica of this process has applied; 0 if it has none. */
    long appliedIndex(int id);

    /**
     * Where the process that leads a set takes requests, as far as this process knows; null if it does not know. Does not
     * fail: it is only said beside answers.
     */
    @Nullable
    HostAndPort leader(int id);

    /** The term in which this process can witness strong reads of a set, or 0 if it cannot. */
    default long witnessTerm(int id) {
        return 0;
    }

    /** Passes the read barrier on the word of another member. Returns the set for the read that follows, or null if that word is not enough. */
    default @Nullable ReplicaSet witnessed(int id, HostAndPort member, long term) {
        return null;
    }

    /**
     * The same for a check or a read of one item, if neither the barrier nor that read has to wait.
     *
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if the word is not enough
     */
    default @Nullable ReplicaSet witnessedAtOnce(int id, HostAndPort member, long term) {
        return null;
    }
}
