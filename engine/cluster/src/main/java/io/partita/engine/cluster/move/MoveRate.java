package io.partita.engine.cluster.move;

import io.partita.engine.api.pace.TokenBucket;
import java.util.function.LongSupplier;

/**
 * Limits how fast a node sends moving partitions, all together, so that it keeps capacity for requests. No caller
 * waits here: a sender asks whether it may send now. Safe for any number of threads.
 */
public final class MoveRate {
    /** 32 MB a second. */
    public static final long DEFAULT = 32L << 20;

    /** A sender that asks only now and then may catch up on this much time. */
    private static final double CREDIT_SECONDS = 0.1;

    private final TokenBucket bucket;

    /**
     * A rate at which nothing has been sent yet.
     *
     * @param bytesPerSecond how much is sent in a second, at most; each replica set may exceed it by one portion
     * @param nanoTime a monotonic clock
     */
    public MoveRate(long bytesPerSecond, LongSupplier nanoTime) {
        double credit = bytesPerSecond * CREDIT_SECONDS;
        this.bucket = new TokenBucket((double) bytesPerSecond, credit, nanoTime);
        bucket.take(credit);
    }

    /** Whether a sender may send now. */
    boolean isFree() {
        return bucket.debt().isZero();
    }

    /** Counts what is sent, also what did not wait for {@link #isFree}. */
    void count(int bytes) {
        bucket.take(bytes);
    }
}
