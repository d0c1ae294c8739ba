package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.replicaset.CallerContext;
import io.partita.engine.cluster.replicaset.CheckRound;
import io.partita.engine.cluster.replicaset.RemoteReplicaSet;
import io.partita.engine.cluster.replicaset.ReplicaLocation;
import io.partita.engine.cluster.replicaset.SharedChecks;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** All replica sets of the cluster, wherever their replicas are. Safe for any number of threads. */
final class ClusterReplicaSets implements ReplicaSets {
    private final Supplier<ClusterState> state;
    private final List<ReplicaLocation> contacts;
    private final CallerContext caller;
    private final SharedChecks shared;
    private final Map<Integer, RemoteReplicaSet> sets = new ConcurrentHashMap<>();

    /** Members, and the state from which they were taken. */
    private record Members(ClusterState state, List<ReplicaLocation> members) {}

    /** @param contacts who is asked for the metadata set as long as nothing is known of the cluster */
    ClusterReplicaSets(Supplier<ClusterState> state, List<ReplicaLocation> contacts, CallerContext caller) {
        this.state = state;
        this.contacts = contacts;
        this.caller = caller;
        this.shared = new SharedChecks(
                checks -> confirm(checks, false), caller.patience().waiting());
    }

    @Override
    public ReplicaSet set(int id) {
        return remote(id);
    }

    @Override
    public List<Pending<Boolean>> check(Map<Integer, ReadCheck> checks) {
        return new CheckRound(this::remote, caller).start(checks);
    }

    @Override
    public boolean confirm(Map<Integer, ReadCheck> checks, boolean mayShare) {
        return mayShare ? shared.pass(checks) : ReplicaSets.super.confirm(checks, false);
    }

    RemoteReplicaSet remote(int id) {
        RemoteReplicaSet known = sets.get(id);
        if (known != null) {
            return known;
        } else if (id != ClusterState.METADATA_SET_ID && state.get().set(id) == null) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node knows no replica set " + id);
        }
        return sets.computeIfAbsent(id, added -> new RemoteReplicaSet(added, members(added), caller));
    }

    /** The members of a set; of another state they are taken anew. */
    Supplier<List<ReplicaLocation>> members(int id) {
        Members[] last = {new Members(ClusterState.EMPTY, id == ClusterState.METADATA_SET_ID ? contacts : List.of())};
        return () -> {
            ClusterState now = state.get();
            Members taken = last[0];
            if (taken.state() != now) {
                ReplicaSetMembers set = now.set(id);
                taken = new Members(now, set == null ? taken.members() : members(now, set));
                last[0] = taken;
            }
            return taken.members();
        };
    }

    private static List<ReplicaLocation> members(ClusterState state, ReplicaSetMembers set) {
        List<ReplicaLocation> members = new ArrayList<>();
        for (String id : set.nodes()) {
            ClusterNode node = Objects.requireNonNull(state.node(id), "a member that is no node");
            members.add(
                    new ReplicaLocation(HostAndPort.parse(node.registration().messages()), node.zone()));
        }
        return members;
    }
}
