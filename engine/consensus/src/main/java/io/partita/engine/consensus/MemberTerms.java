package io.partita.engine.consensus;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** What a member knows of its terms and its group, for {@link ConsensusGroup#beginWitnessedBarrier}. Safe for any number of threads. */
final class MemberTerms {
    private static final int MOST_MEMBERS = 3;

    private volatile long durable;
    private volatile long led;
    private volatile Set<PeerId> members = Set.of();

    /** The member has stored a term, and has not voted in it yet. */
    void stored(long term) {
        durable = term;
    }

    /** The member leads, and has applied an entry of its own term. */
    void leads(long term) {
        led = term;
    }

    void committed(Collection<PeerId> configuration) {
        members = Set.copyOf(configuration);
    }

    long witnessTerm() {
        return members.size() > 1 ? durable : 0;
    }

    /** While the members change, a majority of both configurations is needed, so no single witness is enough. */
    boolean isConfirmed(Node node, PeerId witness, long term) {
        Set<PeerId> committed = members;
        PeerId self = node.getNodeId().getPeerId();
        if (term != led
                || committed.size() > MOST_MEMBERS
                || witness.equals(self)
                || !committed.contains(witness)
                || !committed.contains(self)) {
            return false;
        }
        try {
            List<PeerId> latest = node.listPeers();
            return latest.size() == committed.size() && committed.containsAll(latest) && term == durable;
        } catch (IllegalStateException notLeading) {
            return false;
        }
    }
}
