package io.partita.engine.cluster.pause;

import io.partita.engine.api.Pending;
import io.partita.engine.cluster.replicaset.Waiting;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.replicaset.WritePauses;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds back writes on their way into the log while a pause covers them. They keep no thread waiting: the thread that ends the pause proposes them.
 *
 * <p>Pauses and writes take turns. A new pause lets the held writes go first, unless it precedes a pause that holds them. So a snapshot only waits for
 * snapshots that precede it, and two snapshots do not wait for each other in different replica sets.
 */
public final class PausingGroup implements ReplicationGroup, WritePauses {

    /** The limit of a first attempt. It doubles with each attempt that was overtaken. */
    private static final long FIRST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int MOST_DOUBLINGS = 2;

    /** A write that has waited for so long goes before all new pauses. */
    private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ReplicationGroup group;
    private final ScheduledExecutorService timer;
    private final Waiting waiting;
    private final LongSupplier nanoTime;

    private final List<RangePause> active = new ArrayList<>();
    private final List<RangePause> queued = new ArrayList<>();
    private List<HeldWrite> held = new ArrayList<>();
    private long pausedWrites;

    /** Lets writes pass without the monitor while no pause is active. */
    private volatile boolean isPaused;

    /** The log keeps the order, so the earlier commands have ended when this has. */
    private volatile Pending<Result> latest = Pending.of(Result.Done.DONE);

    /**
     * @param group whose results take several listeners; closed with this
     * @param timer ends the pauses that reach their limit; shut down with this
     */
    public PausingGroup(
            ReplicationGroup group, ScheduledExecutorService timer, Waiting waiting, LongSupplier nanoTime) {
        this.group = group;
        this.timer = timer;
        this.waiting = waiting;
        this.nanoTime = nanoTime;
    }

    private final class RangePause implements Pause {

        private final KeyRanges ranges;
        private final Turn turn;
        private final CompletableFuture<Boolean> drained = new CompletableFuture<>();

        RangePause(KeyRanges ranges, Turn turn) {
            this.ranges = ranges;
            this.turn = turn;
        }

        @Override
        public void await() {
            boolean unused = waiting.await(Pending.from(drained));
        }

        @Override
        public void close() {
            drained.complete(false);
            change(() -> active.remove(this) || queued.remove(this));
        }
    }

    @Override
    public Pause pause(KeyRanges ranges, Turn turn) {
        RangePause pause = new RangePause(ranges, turn);
        change(() -> queued.add(pause));
        try {
            Future<?> unused = timer.schedule(
                    pause::close, FIRST_NANOS << Math.min(turn.overtaken(), MOST_DOUBLINGS), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            pause.close();
        }
        return pause;
    }

    /** How many commands have waited for a pause. */
    public synchronized long pausedWrites() {
        return pausedWrites;
    }

    /** Changes the pauses, and then starts the writes and pauses whose turn has come. */
    private void change(BooleanSupplier hasChanged) {
        List<HeldWrite> free;
        synchronized (this) {
            if (!hasChanged.getAsBoolean()) {
                return;
            }
            Map<Boolean, List<HeldWrite>> byHeld = held.stream().collect(Collectors.partitioningBy(this::isCovered));
            held = new ArrayList<>(byHeld.get(true));
            free = byHeld.get(false);
            if (!free.isEmpty()) {
                noted(free.get(free.size() - 1).results());
            }
            List<RangePause> begun = queued.stream()
                    .filter(pause -> held.stream().noneMatch(write -> goesFirst(write, pause)))
                    .toList();
            queued.removeAll(begun);
            active.addAll(begun);
            isPaused = !active.isEmpty();
            begun.forEach(pause -> latest.onEnd(() -> pause.drained.complete(true)));
        }
        free.forEach(HeldWrite::propose);
    }

    private boolean isCovered(HeldWrite write) {
        return active.stream().anyMatch(pause -> write.touches(pause.ranges));
    }

    private boolean goesFirst(HeldWrite write, RangePause pause) {
        return write.touches(pause.ranges)
                && (nanoTime.getAsLong() - write.since() >= OVERDUE_NANOS
                        || active.stream()
                                .noneMatch(other -> pause.turn.precedes(other.turn) && write.touches(other.ranges)));
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        return inTurn(commands, () -> group.propose(commands));
    }

    @Override
    public Pending<Result> begin(Command command) {
        return inTurn(List.of(command), () -> List.of(group.begin(command))).get(0);
    }

    private List<Pending<Result>> inTurn(List<Command> commands, Supplier<List<Pending<Result>>> proposing) {
        if (isPaused) {
            HeldWrite write = new HeldWrite(commands, proposing, nanoTime.getAsLong(), waiting);
            synchronized (this) {
                if (isCovered(write)) {
                    held.add(write);
                    pausedWrites += commands.size();
                    return write.results();
                }
            }
        }
        return noted(proposing.get());
    }

    private List<Pending<Result>> noted(List<Pending<Result>> results) {
        if (!results.isEmpty()) {
            latest = results.get(results.size() - 1);
        }
        return results;
    }

    @Override
    public void readBarrier() {
        group.readBarrier();
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        return group.beginReadBarrier();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        List<RangePause> all;
        synchronized (this) {
            all = Stream.concat(queued.stream(), active.stream()).toList();
        }
        all.forEach(RangePause::close);
        group.close();
    }
}
