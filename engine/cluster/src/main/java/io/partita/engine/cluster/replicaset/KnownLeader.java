package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.network.HostAndPort;
import org.jspecify.annotations.Nullable;

/** Who leads a set, as far as has been heard. Safe for any number of threads. */
final class KnownLeader {
    private volatile @Nullable HostAndPort leader;

    /** The leader that the replica of this process named when it was last asked. */
    private volatile @Nullable HostAndPort followed;

    /**
     * The leader by the latest news. The replica of this process learns of an election before any request fails. But it may be cut off, so its word
     * counts only when it has changed, or when no other member has said anything.
     *
     * @param ofOwnReplica null if this process has no replica, or that knows no leader
     */
    @Nullable
    HostAndPort leader(@Nullable HostAndPort ofOwnReplica) {
        if (ofOwnReplica != null && !ofOwnReplica.equals(followed)) {
            followed = ofOwnReplica;
            leader = ofOwnReplica;
        }
        HostAndPort heard = leader;
        return heard == null ? ofOwnReplica : heard;
    }

    /**
     * A member has said who leads.
     *
     * @param said null if it does not know
     */
    void hear(HostAndPort member, @Nullable HostAndPort said) {
        if (said != null) {
            if (!said.equals(leader)) {
                leader = said;
            }
        } else {
            notLeading(member);
        }
    }

    /** A member cannot be asked what a leader is asked. */
    void notLeading(HostAndPort member) {
        if (member.equals(leader)) {
            leader = null;
        }
    }
}
