package io.partita.engine.consensus;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.disk.GroupDirectory;
import io.partita.engine.consensus.disk.GroupFailures;
import io.partita.engine.consensus.encoding.CommandEncoding;
import io.partita.engine.consensus.transport.RaftConnections;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.GroupLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One member of a group of replicas that agree on a log by Raft. The leader acknowledges a command when a majority has
 * it on disk and the leader has applied it.
 *
 * <p>Only the leader takes commands. Another member answers UNAVAILABLE: nothing has happened, and {@link
 * Membership#leader} names the member to ask. A command fails with UNKNOWN_OUTCOME if the leader lost leadership while
 * the command was under way, or if it was not decided within the patience of the options. It may or may not be applied
 * later. Every member answers strong reads.
 *
 * <p>A member stops if it cannot apply a committed command, because its disk is full or its data is damaged. It gives
 * up leadership, answers UNAVAILABLE to everything, and reports the cause in {@link #failure}.
 */
public final class RaftGroup implements ConsensusGroup {
    private static final long READ_MILLIS = 2_000;

    /** What is enough for an entry of the log, and the most; a single command may be larger, and it can number more commands. */
    private static final GroupLimits ENTRY = new GroupLimits(256, 256 * ConsensusOptions.LEAST_BYTES);

    /** With one at a time each has the most commands, and none waits longer for it than two would for each other. */
    private static final int ENTRIES_UNDER_WAY = 1;

    private final String name;
    private final ConsensusOptions options;
    private final GroupDirectory directory;
    private final BytesInFlight inFlight;
    private final GroupState state;
    private final Node node;
    private final CommitIndex committed;
    private final Membership membership;
    private final Executor background;
    private final RaftConnections connections;
    private final LeaderLosses losses;
    private final ElectionTimeout timeout;
    private final Batching<RaftProposal> entries =
            new Batching<>(ENTRY, ENTRIES_UNDER_WAY, RaftProposal::weight, this::append);
    private final UnattendedProposals unattended;
    private final ReadRounds reads;

    /** These wait until committed entries are applied. The witness confirms the leader, so their safety does not rest on the lease. */
    private final ReadRounds witnessedReads;

    private final Consumer<RaftGroup> onClose;

    /** @param onClose called once, when this has been closed */
    RaftGroup(
            GroupMember member,
            NodeImpl node,
            GroupDirectory directory,
            GroupState state,
            Consumer<RaftGroup> onClose) {
        this.name = member.identity().group();
        this.options = member.options();
        this.directory = directory;
        this.inFlight = new BytesInFlight(options.bytesInFlight());
        this.state = state;
        this.node = node;
        this.committed = new CommitIndex(node);
        this.membership = new Membership(name, node, options.patience());
        this.background = member.background();
        this.connections = new RaftConnections(node);
        this.timeout = member.timeout();
        this.losses = new LeaderLosses(node, state, timeout);
        this.unattended = new UnattendedProposals(options.patience());
        this.reads = new ReadRounds(node, node.getRaftOptions().getReadOnlyOptions());
        this.witnessedReads = new ReadRounds(node, ReadOnlyOption.ReadOnlyLeaseBased);
        this.onClose = onClose;
        state.onLogGrown(() -> node.snapshot(status -> state.snapshotTaken()));
        state.onHalted(this::giveUpLeadership);
    }

    /** The members of the group, its leader, and changes of both. */
    public Membership membership() {
        return membership;
    }

    @Override
    public boolean isLeader() {
        return membership.isLeader();
    }

    @Override
    public @Nullable HostAndPort leader() {
        return membership.leader();
    }

    @Override
    public void replaceMembers(Set<HostAndPort> members) {
        membership.replace(members);
    }

    @Override
    public void transferLeadership(HostAndPort successor) {
        withoutCommands(() -> membership.transferLeadership(successor));
    }

    /**
     * JRaft steps down once the successor has the log, even if its last entries are not committed. Their writers would get an unknown outcome. A member
     * that has halted applies nothing, so it does not wait.
     */
    private void withoutCommands(Runnable transfer) {
        inFlight.whileDrained(state.failure() == null ? options.electionTimeout() : Duration.ZERO, transfer);
    }

    @Override
    public Replica replica() {
        return directory.store().replica();
    }

    @Override
    public Replica readable() {
        checkOpen();
        return replica();
    }

    @Override
    public void onReplica(Consumer<Replica> listener) {
        directory.store().onReplica(listener);
    }

    @Override
    public void onLeadership(Consumer<Boolean> listener) {
        state.onLeadership(listener);
    }

    @Override
    public void tend() {
        unattended.tick();
        reads.tick();
        witnessedReads.tick();
        if (!state.isClosed()) {
            connections.mend();
            losses.tend();
        }
    }

    int electionMillis() {
        return timeout.millis();
    }

    @Override
    public int bytesInFlight() {
        return inFlight.taken();
    }

    @Override
    public long entriesWaiting() {
        return Math.max(0, node.getLastLogIndex() - appliedEntry());
    }

    @Override
    public long appliedEntry() {
        return CommandNumbers.entry(replica().appliedIndex());
    }

    @Override
    public @Nullable StoreException failure() {
        return state.failure();
    }

    /**
     * {@inheritDoc}
     *
     * <p>Waits while too much is under way.
     *
     * @throws StoreException UNAVAILABLE if this member does not lead, is closed or has stopped; VALIDATION if a command has
     *     more than 2 MB; none of them happens
     */
    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        checkLeading();
        List<byte[]> encoded = new ArrayList<>(commands.size());
        for (Command command : commands) {
            encoded.add(encode(command));
        }
        List<Pending<Result>> proposals = new ArrayList<>(commands.size());
        List<RaftProposal> together = new ArrayList<>();
        for (int i = 0; i < encoded.size(); i++) {
            byte[] command = encoded.get(i);
            int weight = weight(command);
            boolean hasRoom = inFlight.tryTake(weight);
            if (!hasRoom) {
                // A caller that waits for room must hold none.
                entries.add(together);
                together = new ArrayList<>();
                hasRoom = inFlight.take(weight, options.patience());
            }
            RaftProposal proposal = proposal(command, commands.get(i).numbers(), hasRoom ? weight : 0);
            if (hasRoom) {
                together.add(proposal);
            } else {
                proposal.fail(GroupFailures.busy(name, options.bytesInFlight() + " bytes"));
            }
            proposals.add(proposal);
        }
        entries.add(together);
        return proposals;
    }

    /** More numbers than an entry has would be those of the next entries, whose commands would then count as applied. */
    private static byte[] encode(Command command) {
        if (command.numbers() > CommandNumbers.MOST) {
            throw StoreException.validation("A command of the log changes " + command.numbers()
                    + " items, and the most is " + CommandNumbers.MOST);
        }
        return CommandEncoding.encode(command);
    }

    private static int weight(byte[] command) {
        return Math.max(command.length, ConsensusOptions.LEAST_BYTES);
    }

    /** @param weight the room that has been taken for it */
    private RaftProposal proposal(byte[] command, int numbers, int weight) {
        return new RaftProposal(name, command, numbers, options.patience(), this::meaning, () -> inFlight.give(weight));
    }

    /**
     * {@inheritDoc}
     *
     * @throws StoreException as {@link #propose} does
     */
    @Override
    public Pending<Result> begin(Command command) {
        checkLeading();
        byte[] encoded = encode(command);
        int weight = weight(encoded);
        if (!inFlight.tryTake(weight)) {
            return Pending.refused();
        }
        RaftProposal proposal = proposal(encoded, command.numbers(), weight);
        unattended.add(proposal);
        entries.add(List.of(proposal));
        return proposal;
    }

    /** Hands commands to JRaft, as one entry. */
    private void append(List<RaftProposal> proposals) {
        // The log keeps their order, so that the others have ended before the last.
        proposals.get(proposals.size() - 1).onEnd(entries::ended);
        try {
            node.apply(new Task(EntryEncoding.encode(proposals), new ProposedEntry(proposals)));
        } catch (RuntimeException e) {
            // JRaft refuses so when it is being shut down, in more than one way, and has taken nothing over then.
            StoreException failure = state.isClosed()
                    ? GroupFailures.closed(name)
                    : GroupFailures.unknown(name, String.valueOf(e.getMessage()), e);
            proposals.forEach(proposal -> proposal.fail(failure));
        }
    }

    private StoreException meaning(Status status) {
        // A log that is being closed says that it is busy, too; either way nothing has happened.
        return status.getRaftError() == RaftError.EBUSY && state.isClosed()
                ? GroupFailures.closed(name)
                : GroupFailures.ofProposal(name, status, membership.leader());
    }

    private void checkLeading() {
        checkOpen();
        if (!node.isLeader(false)) {
            throw GroupFailures.notLeader(name, membership.leader());
        }
    }

    private void checkOpen() {
        StoreException cause = state.failure();
        if (cause != null) {
            throw GroupFailures.halted(name, cause);
        } else if (state.isClosed()) {
            throw GroupFailures.closed(name);
        }
    }

    /**
     * {@inheritDoc}
     *
     * <p>Works on every member. The member asks the leader for the index of its last commit, the read index. The
     * leader answers when a majority has confirmed that it still leads, or at once while it holds a lease. The member
     * then waits until it has applied that entry. Simultaneous reads share a round.
     *
     * @throws StoreException UNAVAILABLE if there was no answer in time; the caller may try again
     */
    @Override
    public void readBarrier() {
        checkOpen();
        check(await(reads.join()));
    }

    private void check(Status status) {
        checkOpen();
        if (!status.isOk()) {
            throw GroupFailures.ofRead(name, status);
        }
    }

    /** {@inheritDoc} */
    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        checkOpen();
        return passed(reads);
    }

    @Override
    public long witnessTerm() {
        return options.leaseReads() == null ? state.terms().current() : 0;
    }

    @Override
    public Pending<@Nullable Void> beginWitnessedBarrier(HostAndPort witness, long term) {
        checkOpen();
        // The term is read twice, so that the members are those of this leadership.
        if (!state.terms().hasLed(term)
                || !membership.isMajorityWith(witness)
                || !state.terms().hasLed(term)) {
            return Pending.refused();
        }
        // A follower may have applied and shown an entry that this member has yet to apply.
        return beginCommitBarrier();
    }

    @Override
    public long leadingTerm() {
        long term = state.terms().current();
        return state.terms().hasLed(term) && isLeader() ? term : 0;
    }

    @Override
    public Pending<@Nullable Void> beginCommitBarrier() {
        checkOpen();
        return hasAppliedCommitted() ? Pending.of(null) : passed(witnessedReads);
    }

    @Override
    public boolean hasAppliedCommitted() {
        return committed.get() <= node.getLastAppliedLogIndex();
    }

    private Pending<@Nullable Void> passed(ReadRounds rounds) {
        return Pending.from(rounds.join()).map(status -> {
            check(status);
            return null;
        });
    }

    private Status await(CompletableFuture<Status> answer) {
        try {
            return answer.get(Math.max(READ_MILLIS, 2L * timeout.millis()), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            return new Status(RaftError.ETIMEDOUT, "there was no answer in time");
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            return new Status(RaftError.EINTR, "the wait for it was interrupted");
        } catch (ExecutionException defect) {
            throw new IllegalStateException("a status that is never a failure", defect);
        }
    }

    /**
     * Saves a snapshot. The next snapshot cuts off the log up to this one.
     *
     * @throws StoreException UNAVAILABLE if that failed, or one is being saved or installed
     */
    public void snapshot() {
        checkOpen();
        CompletableFuture<Status> outcome = new CompletableFuture<>();
        node.snapshot(outcome::complete);
        Status status = outcome.join();
        if (!status.isOk()) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, "No snapshot of the group " + name + " was saved: " + status.getErrorMsg());
        }
    }

    /** Finishes what is under way, hands leadership to another member, and closes. */
    @Override
    public void close() {
        if (state.close()) {
            inFlight.drain(options.patience());
            handOver();
            shutDown();
        }
    }

    /** Closes as a crash would: the other members decide what happens to commands under way. */
    void abandon() {
        if (state.close()) {
            shutDown();
        }
    }

    @Override
    public void handOver() {
        if (!node.isLeader(false)) {
            return;
        }
        CompletableFuture<?> following = state.nextLeader();
        AtomicBoolean hasBegun = new AtomicBoolean();
        withoutCommands(
                () -> hasBegun.set(node.transferLeadershipTo(PeerId.ANY_PEER).isOk()));
        if (hasBegun.get()) {
            state.await(following, options.electionTimeout());
        }
    }

    /** Without this, a member with a damaged store would stay the leader, though it answers no request. */
    private void giveUpLeadership() {
        try {
            background.execute(this::handOver);
        } catch (RejectedExecutionException closing) {
            // The member is closing, so it soon leads nothing.
            return;
        }
    }

    private void shutDown() {
        node.shutdown();
        boolean interrupted = false;
        while (true) {
            try {
                node.join();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        directory.close();
        onClose.accept(this);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
