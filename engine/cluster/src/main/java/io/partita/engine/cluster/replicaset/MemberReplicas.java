package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The replicas of a set, in this process and in others, and who leads them. Safe for any number of threads. */
final class MemberReplicas {
    private final int replicaSetId;
    private final Supplier<List<ReplicaLocation>> members;
    private final CallerContext caller;
    private final MajorityCheck majority;
    private final KnownLeader knownLeader = new KnownLeader();
    private final SeenIndex seen = new SeenIndex();
    private final Map<HostAndPort, RemoteReplica> remote = new ConcurrentHashMap<>();
    private volatile Ordered ordered = new Ordered(List.of(), List.of());

    /** Members, and their addresses with the nearest first. */
    private record Ordered(List<ReplicaLocation> members, List<HostAndPort> nearestFirst) {}

    MemberReplicas(int replicaSetId, Supplier<List<ReplicaLocation>> members, CallerContext caller) {
        this.replicaSetId = replicaSetId;
        this.members = members;
        this.caller = caller;
        this.majority = new MajorityCheck(replicaSetId, this::nearestFirst, caller);
    }

    /** The replica of this process, or null if it has none. */
    @Nullable
    ReplicaSet own() {
        return caller.hosted().set(replicaSetId);
    }

    /** The replica of a process. */
    ReplicaSet replica(HostAndPort address) {
        ReplicaSet own = address.equals(caller.address()) ? own() : null;
        return own != null ? own : remote(address);
    }

    /**
     * The replica of a process, which must be the one that leads if it is this one; others say so themselves.
     *
     * @throws StoreException UNAVAILABLE if this process does not lead
     */
    ReplicaSet leading(HostAndPort address) {
        if (address.equals(caller.address()) && !address.equals(caller.hosted().leader(replicaSetId))) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node does not lead the replica set " + replicaSetId);
        }
        return replica(address);
    }

    RemoteReplica remote(HostAndPort address) {
        RemoteReplica known = remote.get(address);
        return known != null
                ? known
                : remote.computeIfAbsent(
                        address, other -> new RemoteReplica(replicaSetId, other, caller, knownLeader, seen));
    }

    /** Something was read of a member, or acknowledged by it; other processes say themselves how far they are. */
    void saw(HostAndPort member) {
        if (member.equals(caller.address())) {
            seen.see(caller.hosted().appliedIndex(replicaSetId));
        }
    }

    /**
     * Sends a read to a member in another process at once.
     *
     * @param search reads in the usual way. It runs instead if the member is unknown or this process, and after a failure
     */
    <T> Pending<T> begin(@Nullable HostAndPort member, Function<ReplicaSet, Pending<T>> read, Supplier<T> search) {
        if (member == null || member.equals(caller.address())) {
            return Pending.deferred(search);
        }
        return read.apply(remote(member)).recover(failure -> {
            if (RemoteReplicaSet.mayBeElsewhere(failure)) {
                refused(member);
            }
            return search.get();
        });
    }

    /** Whether a member is this process and would show it less than it has seen. */
    boolean isBehind(HostAndPort member) {
        return member.equals(caller.address()) && caller.hosted().appliedIndex(replicaSetId) < seen.index();
    }

    /** Who leads, as far as is known. */
    @Nullable
    HostAndPort leader() {
        return knownLeader.leader(caller.hosted().leader(replicaSetId));
    }

    /** This process if it has a replica, and otherwise the leader, as far as it is known. */
    @Nullable
    HostAndPort ownOrLeader() {
        return own() == null ? leader() : caller.address();
    }

    /** The members in other processes. */
    List<HostAndPort> others() {
        return nearestFirst().stream()
                .filter(member -> !member.equals(caller.address()))
                .toList();
    }

    /** A member did not do what a leader does. */
    void refused(HostAndPort address) {
        if (address.equals(caller.address())) {
            knownLeader.hear(address, caller.hosted().leader(replicaSetId));
        }
        knownLeader.notLeading(address);
    }

    /** For a request that begins now: {@link MajorityCheck#require}. */
    Runnable majorityCheck() {
        long begun = majority.now();
        return () -> majority.require(begun);
    }

    ReplicaSearch search() {
        return new ReplicaSearch(this::nearestFirst, caller.patience());
    }

    /** Whom to ask for a read that need not be strong; null if nobody is known. */
    @Nullable
    HostAndPort nearest() {
        List<HostAndPort> now = nearestFirst();
        return now.isEmpty() || isBehind(now.get(0)) ? leader() : now.get(0);
    }

    /** This process, then those of its zone, then the others. */
    List<HostAndPort> nearestFirst() {
        List<ReplicaLocation> now = members.get();
        Ordered known = ordered;
        if (!known.members().equals(now)) {
            List<ReplicaLocation> sorted = new ArrayList<>(now);
            sorted.sort(Comparator.comparingInt(this::distance));
            known = new Ordered(
                    now, sorted.stream().map(ReplicaLocation::address).toList());
            ordered = known;
        }
        return known.nearestFirst();
    }

    private int distance(ReplicaLocation member) {
        if (member.address().equals(caller.address())) {
            return 0;
        }
        return member.zone().equals(caller.self().zone()) ? 1 : 2;
    }
}
