package io.partita.engine.partitions.replication;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A group of one replica, whose log is that of its store. A thread that proposes a command to an idle group applies
 * and commits it itself. Commands that arrive meanwhile wait in a queue. One of their threads then takes them all,
 * applies them in order and commits them with one synced write. Commands without a waiting thread use the same queue,
 * and the executor takes them.
 *
 * <p>If a commit fails and certainly left nothing behind, for instance on a full disk, all its commands fail with that
 * error and the group continues. Otherwise only a restart shows what the log contains. The commands fail with
 * UNKNOWN_OUTCOME, and the group takes no more commands, because later ones could rest on the wrong state.
 */
public final class SingleReplicaGroup implements ReplicationGroup {
    private static final int SPINS = 100;

    /** The rows of fewer commands are read as fast one by one. */
    private static final int LEAST_EXPECTED = 32;

    private final StateMachine machine;
    private final GroupLimits limits;
    private final Queue<PendingCommand> queue = new ArrayDeque<>();
    private final ReentrantLock leadership = new ReentrantLock();
    private final Executor committer;
    private final AtomicBoolean committing = new AtomicBoolean();
    private volatile boolean queued;
    private boolean closed;
    private volatile @Nullable StoreException halted;

    /** A group in which the thread that begins a command commits it. This suits a store without a disk. */
    public SingleReplicaGroup(StateMachine machine, GroupLimits limits) {
        this(machine, limits, Runnable::run);
    }

    /** @param committer makes synced writes for callers that do not wait; unused while there are none */
    public SingleReplicaGroup(StateMachine machine, GroupLimits limits, Executor committer) {
        this.machine = machine;
        this.limits = limits;
        this.committer = committer;
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        List<Pending<Result>> proposals = new ArrayList<>(commands.size());
        synchronized (queue) {
            checkOpen();
            for (Command command : commands) {
                PendingCommand pending = new PendingCommand(this, command, false);
                queue.add(pending);
                proposals.add(pending);
            }
            queued = true;
        }
        lead();
        return proposals;
    }

    @Override
    public Pending<Result> begin(Command command) {
        PendingCommand begun = new PendingCommand(this, command, true);
        synchronized (queue) {
            checkOpen();
            queue.add(begun);
            queued = true;
        }
        if (!committing.get() && committing.compareAndSet(false, true)) {
            committer.execute(() -> {
                committing.set(false);
                lead();
            });
        }
        return begun;
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        return Pending.of(null);
    }

    private void checkOpen() {
        StoreException cause = halted;
        if (closed) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store is closed");
        } else if (cause != null) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "The store accepts no writes after a failed commit (" + cause.getMessage()
                            + "); close it and open it again",
                    cause);
        }
    }

    /** Waits for a command, and applies it unless another thread does. */
    void await(PendingCommand pending) {
        for (int i = 0; i < SPINS && !pending.isDone(); i++) {
            Thread.onSpinWait();
        }
        if (pending.isDone()) {
            return;
        }
        boolean interrupted = false;
        pending.wait(Thread.currentThread());
        while (!pending.isDone()) {
            lead();
            if (!pending.isDone()) {
                LockSupport.park(this);
                interrupted |= Thread.interrupted();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Applies what is queued unless another thread is at it. Returns when the queue is empty, or another thread has
     * been woken to go on with it.
     */
    private void lead() {
        while (queued && leadership.tryLock()) {
            List<PendingCommand> group;
            try {
                group = takeGroup();
                commit(group);
            } finally {
                leadership.unlock();
            }
            boolean handedOver = wakeSuccessor();
            for (PendingCommand pending : group) {
                pending.complete();
            }
            if (handedOver) {
                return;
            }
        }
    }

    /** Wakes a thread that waits for the first queued command, so that it leads; false if none waits yet. */
    private boolean wakeSuccessor() {
        if (!queued) {
            return false;
        }
        synchronized (queue) {
            PendingCommand first = queue.peek();
            Thread waiter = first == null ? null : first.waiter();
            if (waiter == null || waiter == Thread.currentThread()) {
                return false;
            }
            LockSupport.unpark(waiter);
            return true;
        }
    }

    private List<PendingCommand> takeGroup() {
        synchronized (queue) {
            List<PendingCommand> group = new ArrayList<>(Math.min(queue.size(), limits.commands()));
            long bytes = 0;
            while (!queue.isEmpty() && group.size() < limits.commands()) {
                bytes += queue.element().command().weight();
                if (!group.isEmpty()
                        && (bytes > limits.bytes()
                                || group.get(0).command().standsAlone()
                                || queue.element().command().standsAlone())) {
                    break;
                }
                group.add(queue.remove());
            }
            queued = !queue.isEmpty();
            return group;
        }
    }

    private void commit(List<PendingCommand> group) {
        if (group.isEmpty()) {
            return;
        }
        StoreException cause = halted;
        if (cause != null) {
            group.forEach(pending -> pending.decide(null, notTaken(cause)));
            return;
        }
        try {
            if (group.size() >= LEAST_EXPECTED) {
                machine.expect(group.stream().map(PendingCommand::command).toList());
            }
            long index = machine.appliedIndex();
            boolean lazily = true;
            for (PendingCommand pending : group) {
                stage(index + 1, pending);
                index += pending.command().numbers();
                lazily &= pending.command().isRepeated();
            }
            machine.commit(index, lazily);
        } catch (StoreException e) {
            StoreException failure = outcome(e);
            group.forEach(pending -> pending.decide(null, failure));
        } catch (RuntimeException | Error e) {
            machine.discard();
            StoreException failure = outcome(new StoreException(
                    ErrorCode.INTERNAL, "A commit failed unexpectedly; please report this: " + e, e));
            group.forEach(pending -> pending.decide(null, failure));
        }
    }

    private void stage(long index, PendingCommand pending) {
        try {
            Result result = machine.stage(index, pending.command());
            pending.decide(result, null);
        } catch (StoreException refused) {
            pending.decide(null, refused);
        }
    }

    /** What a failed commit means to the callers that wait for it. */
    private StoreException outcome(StoreException failure) {
        if (failure.code().outcome() == ErrorCode.Outcome.NOT_DONE) {
            return failure;
        }
        halted = failure;
        return new StoreException(
                ErrorCode.UNKNOWN_OUTCOME, "This write may or may not have happened: " + failure.getMessage(), failure);
    }

    private static StoreException notTaken(StoreException cause) {
        return new StoreException(
                ErrorCode.UNAVAILABLE, "The store accepts no writes after a failed commit: " + cause.getMessage());
    }

    @Override
    public void readBarrier() {
        // A command is acknowledged only when the one replica has applied it.
    }

    @Override
    public void close() {
        synchronized (queue) {
            closed = true;
        }
        leadership.lock();
        try {
            while (queued) {
                List<PendingCommand> group = takeGroup();
                commit(group);
                group.forEach(PendingCommand::complete);
            }
        } finally {
            leadership.unlock();
        }
    }
}
