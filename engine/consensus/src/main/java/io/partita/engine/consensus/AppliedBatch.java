package io.partita.engine.consensus;

import com.alipay.sofa.jraft.Closure;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.consensus.encoding.CommandEncoding;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.StateMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands of the log that the replica commits together, and their callers. */
final class AppliedBatch {
    private final StateMachine replica;
    private final GroupLimits limits;
    private final List<Staged> staged = new ArrayList<>();
    private int entries;
    private long bytes;
    private long lastNumber;
    private boolean lastStandsAlone;

    AppliedBatch(StateMachine replica, GroupLimits limits) {
        this.replica = replica;
        this.limits = limits;
    }

    /** A command, and what came of it. */
    private static final class Staged {
        private final @Nullable RaftProposal proposal;
        private @Nullable Result result;
        private @Nullable StoreException refusal;

        Staged(@Nullable RaftProposal proposal) {
            this.proposal = proposal;
        }

        void complete() {
            if (proposal == null) {
                return;
            } else if (refusal != null) {
                proposal.fail(refusal);
            } else if (result != null) {
                proposal.succeed(result);
            }
        }
    }

    boolean isFull() {
        return staged.size() >= limits.commands() || bytes >= limits.bytes();
    }

    /** How many entries have been handed in since the last commit. */
    int entries() {
        return entries;
    }

    /**
     * Stages the commands of an entry. A command that is refused is refused on every replica; a command that has been
     * applied before is skipped.
     *
     * @throws StoreException if a command can be neither staged nor refused: another replica may do otherwise
     */
    void stage(long index, ByteBuffer data, @Nullable Closure waiter) {
        entries++;
        bytes += data.remaining();
        List<RaftProposal> proposals = waiter instanceof ProposedEntry entry ? entry.proposals() : List.of();
        List<byte[]> commands = EntryEncoding.decode(data);
        int place = 0;
        for (int i = 0; i < commands.size(); i++) {
            RaftProposal proposal = proposals.isEmpty() ? null : proposals.get(i);
            place += stage(CommandNumbers.of(index, place), commands.get(i), proposal);
        }
    }

    /** Answers how many numbers the command has. */
    private int stage(long number, byte[] encoded, @Nullable RaftProposal proposal) {
        Staged command = new Staged(proposal);
        int numbers = 1;
        try {
            Command decoded = CommandEncoding.decode(encoded);
            numbers = decoded.numbers();
            if (number <= replica.appliedIndex()) {
                return numbers;
            }
            if (decoded.standsAlone() || lastStandsAlone || replica.needsCommit()) {
                commit();
                entries = 1;
            }
            lastStandsAlone = decoded.standsAlone();
            staged.add(command);
            lastNumber = number + numbers - 1;
            command.result = replica.stage(number, decoded);
            if (command.result instanceof Result.WrittenEach each) {
                each.outcomes().forEach(outcome -> requireSameEverywhere(outcome.refusal()));
            }
        } catch (StoreException e) {
            requireSameEverywhere(e);
            command.refusal = e;
        }
        return numbers;
    }

    /** A defect is the same on every replica. Stopping because of it would stop all of them, again after each restart. */
    private static void requireSameEverywhere(@Nullable StoreException refusal) {
        if (refusal != null
                && refusal.code().fault() == ErrorCode.Fault.STORE
                && refusal.code() != ErrorCode.INTERNAL) {
            throw refusal;
        }
    }

    /** Commits what was staged, and answers the callers. */
    void commit() {
        if (!staged.isEmpty()) {
            replica.commit(lastNumber, true);
            staged.forEach(Staged::complete);
            staged.clear();
        }
        entries = 0;
        lastStandsAlone = false;
        bytes = 0;
    }

    /** Gives up what was staged. The other replicas decide whether it happens. */
    void abandon(StoreException outcome) {
        replica.discard();
        for (Staged command : staged) {
            if (command.proposal != null) {
                command.proposal.fail(outcome);
            }
        }
        staged.clear();
    }
}
