package io.partita.engine.consensus.transport;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The connections of one member to the others. If a connection breaks while it is being made, as behind a proxy whose
 * target restarts, SOFABolt may keep an empty pool of connections: it neither fills the pool nor gives it up while
 * callers ask for connections. The other member would then hear nothing from this one, perhaps for minutes. This class
 * closes such pools, and the next caller connects again. For one thread.
 */
public final class RaftConnections {
    private final NodeImpl member;
    private Set<Endpoint> missing = Set.of();

    public RaftConnections(NodeImpl member) {
        this.member = member;
    }

    /** Closes those that are not there, and were not there the last time. */
    public void mend() {
        RaftClientService service = member.getRpcService();
        Set<Endpoint> stillMissing = new HashSet<>();
        for (PeerId other : ledMembers()) {
            Endpoint endpoint = other.getEndpoint();
            if (!other.equals(member.getServerId()) && !service.checkConnection(endpoint, false)) {
                if (missing.contains(endpoint)) {
                    boolean unused = service.disconnect(endpoint);
                } else {
                    stillMissing.add(endpoint);
                }
            }
        }
        missing = stillMissing;
    }

    private List<PeerId> ledMembers() {
        try {
            return member.isLeader(false) ? member.listPeers() : List.of();
        } catch (IllegalStateException leadsNoLonger) {
            return List.of();
        }
    }
}
