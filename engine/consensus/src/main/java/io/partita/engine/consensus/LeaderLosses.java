package io.partita.engine.consensus;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import org.jspecify.annotations.Nullable;

/** Reports the lost leaders of one group to the host's {@link ElectionTimeout}, and gives the member that timeout. For one thread. */
final class LeaderLosses {
    private final NodeImpl member;
    private final GroupState state;
    private final ElectionTimeout timeout;
    private @Nullable PeerId lost;

    LeaderLosses(NodeImpl member, GroupState state, ElectionTimeout timeout) {
        this.member = member;
        this.state = state;
        this.timeout = timeout;
    }

    void tend() {
        // The member has asked the others for their votes since the round before, so it has a connection to each that
        // runs.
        if (lost != null && (lost.isEmpty() || runs(lost))) {
            timeout.leaderWasTooSlow();
        }
        lost = state.takeSilentLeader();
        timeout.tend();
        RaftSettings.setElectionTimeout(member, timeout.millis());
    }

    private boolean runs(PeerId peer) {
        return member.getRpcService().checkConnection(peer.getEndpoint(), false);
    }
}
