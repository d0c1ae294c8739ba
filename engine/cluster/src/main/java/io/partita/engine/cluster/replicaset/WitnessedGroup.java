package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.Batching;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the read barriers of a leader with one small question to one other member, instead of a round of Raft's heartbeats. Barriers that arrive
 * during a question share the next one. If the answer is late or does not confirm the leader, the group's own barrier decides.
 */
public final class WitnessedGroup implements ReplicationGroup {
    private static final Duration PATIENCE = Duration.ofMillis(250);
    private static final GroupLimits ROUND = new GroupLimits(1_024, Integer.MAX_VALUE);

    /** So often all members are asked, and the first to answer becomes the witness. */
    private static final int ROUNDS_OF_A_WITNESS = 256;

    private final ReplicationGroup group;
    private final Leader leader;
    private final Supplier<RemoteReplicaSet> set;
    private final Waiting waiting;
    private final Batching<CompletableFuture<Boolean>> barriers = new Batching<>(ROUND, 1, barrier -> 0, this::ask);
    private final AtomicLong rounds = new AtomicLong();
    private volatile @Nullable HostAndPort witness;

    /** The member in this process. */
    public interface Leader {
        /** Whether it leads, and a witness would spare it the heartbeats. */
        boolean needsWitness();

        /** Works as {@link io.partita.engine.consensus.ConsensusGroup#beginWitnessedBarrier} does, with the address for requests. */
        Pending<@Nullable Void> beginBarrier(HostAndPort witness, long term);
    }

    /** Wraps a group, which is closed with this. */
    public WitnessedGroup(ReplicationGroup group, Leader leader, Supplier<RemoteReplicaSet> set, Waiting waiting) {
        this.group = group;
        this.leader = leader;
        this.set = set;
        this.waiting = waiting;
    }

    @Override
    public void readBarrier() {
        startReadBarrier().run();
    }

    @Override
    public Runnable startReadBarrier() {
        if (!leader.needsWitness()) {
            return group::readBarrier;
        }
        Pending<Boolean> hasPassed = join();
        return () -> {
            if (!waiting.await(hasPassed)) {
                group.readBarrier();
            }
        };
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        return leader.needsWitness()
                ? join().map(hasPassed ->
                        hasPassed ? null : Pending.<@Nullable Void>refused().get())
                : group.beginReadBarrier();
    }

    private Pending<Boolean> join() {
        CompletableFuture<Boolean> hasPassed = new CompletableFuture<>();
        barriers.add(List.of(hasPassed));
        return Pending.from(hasPassed);
    }

    private void ask(List<CompletableFuture<Boolean>> joined) {
        Round round = new Round(joined);
        try {
            HostAndPort known = rounds.incrementAndGet() % ROUNDS_OF_A_WITNESS == 0 ? null : witness;
            (known == null ? set.get().others() : List.of(known)).forEach(round::ask);
        } catch (StoreException unknownSet) {
            round.end(null);
        } finally {
            round.fail();
        }
    }

    /** Ends with the first member that confirms the leader, or when all have failed. */
    private final class Round {
        private final List<CompletableFuture<Boolean>> joined;
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        /** The questions under way, and one more until all are sent. */
        private final AtomicInteger open = new AtomicInteger(1);

        Round(List<CompletableFuture<Boolean>> joined) {
            this.joined = joined;
        }

        void ask(HostAndPort member) {
            Pending<Long> answer = set.get().termOf(member, PATIENCE);
            open.incrementAndGet();
            after(answer, term -> after(leader.beginBarrier(member, term), passed -> end(member)));
        }

        private <T extends @Nullable Object> void after(Pending<T> step, Consumer<T> next) {
            step.onEnd(() -> {
                try {
                    next.accept(step.get());
                } catch (RuntimeException unconfirmed) {
                    fail();
                }
            });
        }

        void fail() {
            if (open.decrementAndGet() == 0) {
                end(null);
            }
        }

        void end(@Nullable HostAndPort confirmedBy) {
            if (hasEnded.compareAndSet(false, true)) {
                witness = confirmedBy;
                barriers.ended();
                joined.forEach(barrier -> barrier.complete(confirmedBy != null));
            }
        }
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
