package io.partita.engine.consensus;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's member of a group that elects a leader and can change its members. Safe for any number of threads. */
public interface ConsensusGroup extends ReplicationGroup {
    /** The replica as it is now; when a snapshot is installed, another one takes its place. */
    Replica replica();

    /**
     * The replica as it is now, for a caller that answers a read from it.
     *
     * @throws StoreException UNAVAILABLE if this member has stopped or is closed
     */
    Replica readable();

    /** Calls a listener with every replica that replaces another, in the applying thread. */
    void onReplica(Consumer<Replica> listener);

    /** Calls a listener when this member begins to lead and when it ceases to, in the applying thread. */
    void onLeadership(Consumer<Boolean> listener);

    /**
     * While this member leads, repairs lost connections to other members; gives up proposals and reads that take too
     * long. The host calls it about every second, from one thread at a time.
     */
    void tend();

    /** How many bytes of commands are under way that were proposed to this member. */
    int bytesInFlight();

    /** How many entries of the log of this member are still to be applied. */
    long entriesWaiting();

    /** The index of the last entry of the log of which something has been applied here. */
    long appliedEntry();

    /** Why this member has stopped, or null if it goes on. */
    @Nullable
    StoreException failure();

    /**
     * Hands leadership to another member if this one leads. Returns when another member leads, or when none has begun
     * to in time.
     */
    void handOver();

    /** The term of this member, which has voted in no later one. It is 0 with leases, whose reads need no witness. */
    long witnessTerm();

    /**
     * Begins a read barrier that sends no message. A leader and one other member are a majority of three. If both have the leader's term after a read
     * has begun, no later leader was elected before the read.
     *
     * @param term the {@link #witnessTerm} that the other member had after the read began
     * @return fails with UNAVAILABLE unless this member leads in that term, and the two are a majority
     */
    Pending<@Nullable Void> beginWitnessedBarrier(HostAndPort witness, long term);

    /** The term in which this member leads and has applied an entry of its own, as far as it knows; otherwise 0. */
    long leadingTerm();

    /** Ends when a leader has applied the entries that it has committed so far. It does not show that this member still leads. */
    Pending<@Nullable Void> beginCommitBarrier();

    /** Whether such a barrier would end at once. */
    boolean hasAppliedCommitted();

    /** Whether this member leads, as far as it knows. */
    boolean isLeader();

    /** The leader, as far as this member knows. */
    @Nullable
    HostAndPort leader();

    /**
     * Replaces the members, and returns when the change is committed.
     *
     * @throws StoreException UNAVAILABLE if this member does not lead, or new members do not catch up; UNKNOWN_OUTCOME
     */
    void replaceMembers(Set<HostAndPort> members);

    /**
     * Asks another member to take over leadership, and returns.
     *
     * @throws StoreException UNAVAILABLE if this member does not lead
     */
    void transferLeadership(HostAndPort successor);
}
