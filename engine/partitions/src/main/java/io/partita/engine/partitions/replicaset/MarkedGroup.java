package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A log in which snapshots place marks. A mark closes a time, so the writes that arrive after it get later commit times. They do not wait for the
 * snapshot. Safe for any number of threads.
 *
 * <p>A snapshot counts the writes before its marks as done, although they may still be on their way. So a read barrier waits for the marks before it.
 * Only the leader knows them, and another member passes no barrier.
 */
public final class MarkedGroup implements ReplicationGroup {
    /** About the time until an offer comes back as a mark. A clock that passes the mark before then only makes it likelier to be overtaken. */
    private static final long LEAD_MICROS = 5_000;

    /** Each write on its way raises the time of the set by one. */
    private static final long ROOM_MICROS = 100;

    private final ReplicationGroup group;
    private final Member member;
    private final LongSupplier clock;
    private final Queue<Mark> underWay = new ConcurrentLinkedQueue<>();

    /** The member of the group in this process. */
    public interface Member {
        /** The term in which it leads, as far as it knows; 0 if it does not. */
        long leadingTerm();

        /** Takes a reading as soon as the leader has applied what it has committed so far. {@link Pending#get} waits for that. */
        Pending<Long> afterCommitted(LongSupplier reading);
    }

    /**
     * @param group closed with this
     * @param clock that stamps the writes, in microseconds
     */
    public MarkedGroup(ReplicationGroup group, Member member, LongSupplier clock) {
        this.group = group;
        this.member = member;
        this.clock = clock;
    }

    /** The mark of one snapshot in this log. */
    final class Mark {
        final ViewStep.Mark step;
        private final long term = leadingTerm();
        private final Pending<Result> closing;

        private Mark(ViewStep.Mark step) {
            this.step = step;
            this.closing = group.propose(List.of(new TransactionCommand.CloseTime(step.time())))
                    .get(0);
        }

        /**
         * Finds out whether a write above the mark may have taken effect before this call.
         *
         * @param latest the highest commit time of the applied writes that concern the snapshot
         */
        Pending<Boolean> isOvertaken(LongSupplier latest) {
            if (underWay.stream().anyMatch(this::isOutrunBy)) {
                return Pending.of(true);
            }
            // A follower can show a write before the leader has applied it.
            return member.afterCommitted(latest).map(time -> time > step.time());
        }

        /** A later mark lets the writes before it take effect. That is harmless if its snapshot closes this time in all our replica sets too. */
        private boolean isOutrunBy(Mark other) {
            return other.step.time() > step.time()
                    && !other.step.replicaSetIds().containsAll(step.replicaSetIds());
        }

        /** Waits until the mark is applied, and checks that no other member has led since it was placed. */
        void confirm() {
            group.readBarrier();
            await();
            checkTerm(term);
        }

        private void await() {
            try {
                closing.get();
            } catch (StoreException lost) {
                throw new StoreException(
                        ErrorCode.UNAVAILABLE, "The log has lost the mark of a snapshot: " + lost.getMessage(), lost);
            }
        }
    }

    /** A time for a mark. It is above that of the set, and probably above those of the writes that arrive before the mark. */
    long offer(long setTime) {
        long closed = underWay.stream().mapToLong(mark -> mark.step.time()).reduce(setTime, Math::max);
        return Math.max(closed + ROOM_MICROS, clock.getAsLong() + LEAD_MICROS);
    }

    /** Proposes a mark, and does not wait for the log. */
    Mark place(ViewStep.Mark step) {
        Mark mark = new Mark(step);
        underWay.add(mark);
        mark.closing.onEnd(() -> underWay.remove(mark));
        return mark;
    }

    /** Whether a read barrier would have to wait for marks. */
    public boolean hasMarks() {
        return !underWay.isEmpty();
    }

    /** Notes the marks that are on their way. Running the result waits for them. */
    public Runnable earlierMarks() {
        List<Mark> earlier = hasMarks() ? List.copyOf(underWay) : List.of();
        return () -> earlier.forEach(Mark::await);
    }

    @Override
    public void readBarrier() {
        startReadBarrier().run();
    }

    @Override
    public Runnable startReadBarrier() {
        long term = leadingTerm();
        Runnable marks = earlierMarks();
        Runnable barrier = group.startReadBarrier();
        return () -> {
            barrier.run();
            marks.run();
            checkTerm(term);
        };
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        long term = member.leadingTerm();
        if (term == 0 || hasMarks()) {
            return Pending.refused();
        }
        return group.beginReadBarrier().map(passed -> {
            checkTerm(term);
            return null;
        });
    }

    private long leadingTerm() {
        long term = member.leadingTerm();
        if (term == 0) {
            throw notLeading();
        }
        return term;
    }

    private void checkTerm(long term) {
        if (member.leadingTerm() != term) {
            throw notLeading();
        }
    }

    private static StoreException notLeading() {
        return new StoreException(
                ErrorCode.UNAVAILABLE,
                "A strong read has reached a node that does not lead its replica set; try again");
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        return group.propose(commands);
    }

    @Override
    public Pending<Result> begin(Command command) {
        return group.begin(command);
    }

    @Override
    public void close() {
        group.close();
    }
}
