package io.partita.faults.consensus;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.ConsensusGroup;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.faults.defect.Defect;
import io.partita.faults.network.Network;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member as its node sees it, with the planted defect in between. */
final class OpenMember implements ConsensusGroup {
    private static final Duration CATCHING_UP = Duration.ofMillis(100);
    private static final int ATTEMPTS = 5;

    private final SimulatedSet set;
    private final Member member;
    private final Scheduler scheduler;
    private final SimulatedGroup sound;
    private final ReplicationGroup log;
    private final Runnable beforeProposing;

    OpenMember(SimulatedSet set, Member member, Runnable beforeProposing) {
        this.set = set;
        this.member = member;
        this.scheduler = set.network().scheduler();
        this.beforeProposing = beforeProposing;
        this.sound = new SimulatedGroup(set, member);
        this.log = set.defect() == Defect.NONE ? sound : new BelowStamps(sound, set.defect(), this::replica);
        member.open();
        member.onLeadership(leads -> {
            if (leads) {
                set.defect().onLeading(sound, replica());
            }
        });
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        beforeProposing.run();
        if (commands.stream().anyMatch(CatalogCommand.RecordFilled.class::isInstance)) {
            scheduler.note("filled index", commands.toString());
        }
        return log.propose(commands);
    }

    @Override
    public Pending<Result> begin(Command command) {
        return log.begin(command);
    }

    @Override
    public void readBarrier() {
        log.readBarrier();
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        return log.beginReadBarrier();
    }

    @Override
    public long witnessTerm() {
        return member.term();
    }

    @Override
    public Pending<@Nullable Void> beginWitnessedBarrier(HostAndPort witness, long term) {
        int site = Network.site(witness);
        boolean isMajority =
                set.majority() == 2 && site != member.site() && set.voters().containsAll(List.of(site, member.site()));
        return isMajority && member.knowsCommit() && term == member.term() ? beginCommitBarrier() : Pending.refused();
    }

    @Override
    public long leadingTerm() {
        return set.defect().leadingTerm(member.knowsCommit() ? member.term() : 0);
    }

    @Override
    public Pending<@Nullable Void> beginCommitBarrier() {
        return sound.inTime(member.applied(member.commit()));
    }

    @Override
    public boolean hasAppliedCommitted() {
        return appliedEntry() >= member.commit();
    }

    @Override
    public Replica replica() {
        return member.store().replica();
    }

    @Override
    public Replica readable() {
        if (!member.isUp()) {
            throw unavailable("is closed");
        }
        return replica();
    }

    @Override
    public void onReplica(Consumer<Replica> listener) {
        member.onReplica(listener);
    }

    @Override
    public void onLeadership(Consumer<Boolean> listener) {
        member.onLeadership(listener);
    }

    @Override
    public void tend() {
        // Events of the scheduler end what takes too long.
    }

    @Override
    public int bytesInFlight() {
        throw new UnsupportedOperationException("the simulation reads no metrics");
    }

    @Override
    public long entriesWaiting() {
        return member.log().last() - appliedEntry();
    }

    @Override
    public long appliedEntry() {
        return member.store().applied();
    }

    /** A failure of a replica fails the simulation instead. */
    @Override
    public @Nullable StoreException failure() {
        return null;
    }

    @Override
    public boolean isLeader() {
        return member.leads();
    }

    @Override
    public @Nullable HostAndPort leader() {
        Member leader = member.leader();
        return leader == null ? null : Network.consensusAddress(leader.site());
    }

    @Override
    public void replaceMembers(Set<HostAndPort> members) {
        List<Integer> sites = members.stream().map(Network::site).sorted().toList();
        set.defect().replaceMembers(() -> changeVoters(sites));
    }

    private void changeVoters(List<Integer> sites) {
        for (int attempt = 1; !set.changeVoters(member, sites); attempt++) {
            if (!isLeader() || attempt == ATTEMPTS) {
                throw unavailable("does not lead, or not all of " + sites + " have caught up");
            }
            scheduler.pause(CATCHING_UP);
        }
        if (scheduler.random().nextInt(4) == 0) {
            throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "The answer was lost");
        }
    }

    @Override
    public void transferLeadership(HostAndPort successor) {
        int site = Network.site(successor);
        if (!isLeader() || !set.voters().contains(site)) {
            throw unavailable("cannot hand over to " + successor);
        }
        set.transferLeadership(member, set.member(site));
    }

    @Override
    public void handOver() {
        if (isLeader()) {
            set.transferLeadership(member, set.anyVoter());
            scheduler.pause(CATCHING_UP);
        }
    }

    private StoreException unavailable(String why) {
        return new StoreException(ErrorCode.UNAVAILABLE, "This member of set " + set.id() + " " + why);
    }

    @Override
    public void close() {
        log.close();
    }
}
