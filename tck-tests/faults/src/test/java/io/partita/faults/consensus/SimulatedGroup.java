package io.partita.faults.consensus;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.consensus.encoding.CommandEncoding;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.faults.network.Network;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Proposals and read barriers at one member of a simulated group. */
final class SimulatedGroup implements ReplicationGroup {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final SimulatedSet set;
    private final Member member;
    private final Network network;

    SimulatedGroup(SimulatedSet set, Member member) {
        this.set = set;
        this.member = member;
        this.network = set.network();
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        if (!member.leads()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This member does not lead the group " + set.id());
        }
        List<byte[]> entries = new ArrayList<>(commands.size());
        commands.forEach(command -> entries.add(CommandEncoding.encode(command)));
        List<Pending<Result>> proposals = new ArrayList<>(commands.size());
        entries.forEach(entry -> proposals.add(propose(entry)));
        return proposals;
    }

    private SimulatedProposal propose(byte[] entry) {
        SimulatedProposal proposal = new SimulatedProposal(scheduler());
        if (!set.losesAnswer()) {
            member.propose(entry, proposal);
        } else if (scheduler().random().nextBoolean()) {
            member.propose(entry, proposal);
            fail(proposal);
        } else {
            fail(proposal);
        }
        return proposal;
    }

    @Override
    public Pending<Result> begin(Command command) {
        if (!member.leads()) {
            return Pending.refused();
        }
        SimulatedProposal proposal = propose(CommandEncoding.encode(command));
        proposal.bound();
        return proposal;
    }

    private void fail(SimulatedProposal proposal) {
        scheduler()
                .after(
                        scheduler().about(Duration.ofMillis(1)),
                        "loss of an answer",
                        () -> proposal.leaveUnknown("the answer was lost"));
    }

    private Scheduler scheduler() {
        return network.scheduler();
    }

    @Override
    public void readBarrier() {
        if (member.leader() == null) {
            throw late();
        }
        CompletableFuture<?> passed = barrier();
        if (!scheduler().until(passed, PATIENCE, "what is to be read of set " + set.id())) {
            throw late();
        }
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        return inTime(barrier());
    }

    /** A barrier that fails unless it is passed in time. */
    Pending<@Nullable Void> inTime(CompletableFuture<?> passed) {
        CompletableFuture<@Nullable Void> end = new CompletableFuture<>();
        CompletableFuture<?> unused = passed.thenRun(() -> end.complete(null));
        scheduler().after(PATIENCE, "the end of patience", () -> end.complete(null));
        return new Pending<>() {
            @Override
            public void onEnd(Runnable listener) {
                CompletableFuture<?> unused = end.thenRun(listener);
            }

            @Override
            public @Nullable Void get() {
                if (!passed.isDone()) {
                    throw late();
                }
                return null;
            }
        };
    }

    /** Ends when everything is applied here that was committed before the call, if anybody can say what that is. */
    private CompletableFuture<?> barrier() {
        CompletableFuture<Long> index = new CompletableFuture<>();
        Member leader = member.leader();
        if (leader == member) {
            confirm(member, index);
        } else if (leader != null) {
            member.send(leader, "read index", () -> {
                CompletableFuture<Long> confirmed = new CompletableFuture<>();
                CompletableFuture<Void> unused =
                        confirmed.thenAccept(commit -> leader.send(member, "read index", () -> index.complete(commit)));
                confirm(leader, confirmed);
            });
        }
        return index.thenCompose(member::applied);
    }

    private StoreException late() {
        return new StoreException(
                ErrorCode.UNAVAILABLE,
                "The group " + set.id() + " did not say in time how far a strong read must wait");
    }

    /** Says what is committed, if a majority then confirms that nobody has been elected since. */
    private void confirm(Member leader, CompletableFuture<Long> index) {
        if (!leader.knowsCommit() || !set.hasVote(leader)) {
            return;
        }
        long commit = leader.commit();
        long term = leader.term();
        int[] confirmed = {1};
        for (Member other : set.members()) {
            if (other != leader && set.hasVote(other)) {
                leader.send(other, "question who leads", () -> {
                    if (other.term() <= term) {
                        other.send(leader, "confirmation", () -> {
                            if (++confirmed[0] == set.majority()) {
                                index.complete(commit);
                            }
                        });
                    }
                });
            }
        }
        if (confirmed[0] == set.majority()) {
            index.complete(commit);
        }
    }

    @Override
    public void close() {
        if (member.isUp()) {
            member.crash();
        }
    }

    @Override
    public String toString() {
        return set + ", seen from " + member.site();
    }
}
