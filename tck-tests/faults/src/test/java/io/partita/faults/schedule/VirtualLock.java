package io.partita.faults.schedule;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** A fair lock that activities wait for in virtual time. It is not held twice by the same activity. */
public final class VirtualLock implements Lock {
    private final Scheduler scheduler;
    private boolean held;
    private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();

    public VirtualLock(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Override
    public void lock() {
        if (!tryLock()) {
            scheduler.until(joinQueue());
        }
    }

    private CompletableFuture<Void> joinQueue() {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        waiting.add(turn);
        return turn;
    }

    @Override
    public boolean tryLock() {
        if (held) {
            return false;
        }
        held = true;
        return true;
    }

    @Override
    @SuppressWarnings("CollectionUndefinedEquality") // a turn equals only itself
    public boolean tryLock(long time, TimeUnit unit) {
        if (!held || time <= 0) {
            return tryLock();
        }
        CompletableFuture<Void> turn = joinQueue();
        return scheduler.until(turn, Duration.ofNanos(unit.toNanos(time)), "a lock") || !waiting.remove(turn);
    }

    @Override
    public void unlock() {
        CompletableFuture<Void> next = waiting.poll();
        held = next != null;
        if (next != null) {
            next.complete(null);
        }
    }

    @Override
    public void lockInterruptibly() {
        lock();
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("nothing in the engine waits for a condition");
    }
}
