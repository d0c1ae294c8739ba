package io.partita.engine.consensus;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the proposals under way, by their bytes. Callers get room in the order in which they ask. Safe for several
 * threads.
 */
final class BytesInFlight {
    private final int most;
    private final Semaphore free;

    BytesInFlight(int most) {
        this.most = most;
        this.free = new Semaphore(most, true);
    }

    /** Takes room for some bytes if there is any, and no other caller waits for it. */
    boolean tryTake(int bytes) {
        return !free.hasQueuedThreads() && free.tryAcquire(bytes);
    }

    /** Takes room for some bytes and waits for it if necessary; false if there was none in time. */
    boolean take(int bytes, Duration patience) {
        return tryTake(bytes) || takeInTime(bytes, patience);
    }

    /** Waits until nothing is under way; false if that was not so in time. */
    boolean drain(Duration patience) {
        return whileDrained(patience, () -> {});
    }

    /** Drains, and then runs an action whether that succeeded or not. After a success, new proposals wait for the action. */
    boolean whileDrained(Duration patience, Runnable action) {
        int taken = takeInTime(most, patience) ? most : 0;
        try {
            action.run();
            return taken > 0;
        } finally {
            give(taken);
        }
    }

    private boolean takeInTime(int bytes, Duration patience) {
        try {
            return free.tryAcquire(bytes, patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    int taken() {
        return most - free.availablePermits();
    }

    void give(int bytes) {
        free.release(bytes);
    }
}
