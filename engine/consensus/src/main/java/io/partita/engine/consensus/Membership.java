package io.partita.engine.consensus;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.disk.GroupFailures;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The members of a group and its leader. Only the leader changes the members; the other members answer UNAVAILABLE. A
 * change returns when it is committed. It fails with UNKNOWN_OUTCOME if that is not known in time; {@link #members}
 * then shows the result. One change at a time: a second one answers UNAVAILABLE.
 */
public final class Membership {
    private final String group;
    private final Node node;
    private final Duration patience;
    private final AtomicLong begunChanges = new AtomicLong();
    private final AtomicLong endedChanges = new AtomicLong();

    Membership(String group, Node node, Duration patience) {
        this.group = group;
        this.node = node;
        this.patience = patience;
    }

    /** The leader, as far as this member knows. */
    public @Nullable HostAndPort leader() {
        PeerId leader = node.getLeaderId();
        return leader == null || leader.isEmpty() ? null : PeerIds.address(leader);
    }

    public boolean isLeader() {
        return node.isLeader(false);
    }

    /**
     * The members, as the leader knows them.
     *
     * @throws StoreException UNAVAILABLE if this member does not lead
     */
    public List<HostAndPort> members() {
        checkLeads();
        try {
            return node.listPeers().stream().map(PeerIds::address).toList();
        } catch (IllegalStateException e) {
            throw GroupFailures.notLeader(group, leader());
        }
    }

    /** Whether this member leads, and is a majority together with another one. That is never so during a change, which needs two majorities. */
    boolean isMajorityWith(HostAndPort other) {
        long ended = endedChanges.get();
        List<PeerId> members;
        try {
            members = node.listPeers();
        } catch (IllegalStateException notLeading) {
            return false;
        }
        PeerId self = node.getNodeId().getPeerId();
        PeerId peer = PeerIds.of(other);
        int votes = 0;
        for (PeerId member : members) {
            votes += member.equals(self) || member.equals(peer) ? 1 : 0;
        }
        return votes > members.size() / 2 && begunChanges.get() == ended;
    }

    /** Adds a member when it has caught up. The member must have been opened without founders. */
    public void add(HostAndPort peer) {
        change(done -> node.addPeer(PeerIds.of(peer), done));
    }

    /** Removes a member. A leader that removes itself hands leadership over first. */
    public void remove(HostAndPort peer) {
        change(done -> node.removePeer(PeerIds.of(peer), done));
    }

    /** Replaces the members, in two steps between which majorities of both the old and the new members decide. */
    public void replace(Set<HostAndPort> peers) {
        Configuration members = new Configuration();
        peers.forEach(peer -> members.addPeer(PeerIds.of(peer)));
        change(done -> node.changePeers(members, done));
    }

    /**
     * Asks another member to take over leadership, and returns. If that member does not, this one leads again after an
     * election timeout.
     */
    public void transferLeadership(HostAndPort peer) {
        checkLeads();
        Status status = node.transferLeadershipTo(PeerIds.of(peer));
        if (!status.isOk()) {
            throw GroupFailures.ofMembership(group, status);
        }
    }

    private void checkLeads() {
        if (!isLeader()) {
            throw GroupFailures.notLeader(group, leader());
        }
    }

    private void change(Consumer<Closure> action) {
        checkLeads();
        CompletableFuture<Status> outcome = new CompletableFuture<>();
        begunChanges.incrementAndGet();
        action.accept(end -> {
            if (outcome.complete(end)) {
                endedChanges.incrementAndGet();
            }
        });
        Status status = await(outcome);
        if (!status.isOk()) {
            throw GroupFailures.ofMembership(group, status);
        }
    }

    private Status await(CompletableFuture<Status> outcome) {
        try {
            return outcome.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw GroupFailures.unknown(group, "there was no answer within " + patience, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw GroupFailures.unknown(group, "the wait for it was interrupted", e);
        }
    }
}
