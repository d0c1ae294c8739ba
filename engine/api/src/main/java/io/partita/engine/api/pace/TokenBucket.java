package io.partita.engine.api.pace;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits a rate, and never waits itself. A caller may take more tokens than there are, so that no amount is refused for ever; later
 * callers then find a debt. Safe for any number of threads.
 */
public final class TokenBucket {
    private static final double NANOSECONDS = 1e9;

    private final double perSecond;
    private final double capacity;
    private final LongSupplier nanoTime;
    private double tokens;
    private long countedAt;

    /** A full bucket, which keeps at most {@code capacity} unused tokens. */
    public TokenBucket(double perSecond, double capacity, LongSupplier nanoTime) {
        if (perSecond <= 0 || capacity < 0) {
            throw new IllegalArgumentException(
                    "no bucket holds " + capacity + " tokens and gets " + perSecond + " a second");
        }
        this.perSecond = perSecond;
        this.capacity = capacity;
        this.nanoTime = nanoTime;
        this.tokens = capacity;
        this.countedAt = nanoTime.getAsLong();
    }

    /** Takes tokens, however many are left. */
    public synchronized void take(double amount) {
        long now = nanoTime.getAsLong();
        tokens = tokensAt(now) - amount;
        countedAt = now;
    }

    /** Takes tokens if at least one is left, and returns whether it has. */
    public synchronized boolean tryTake(double amount) {
        if (tokensAt(nanoTime.getAsLong()) < 1) {
            return false;
        }
        take(amount);
        return true;
    }

    /** How long it takes until the debt is paid; zero if there is none. */
    public synchronized Duration debt() {
        return Duration.ofNanos(Math.round(Math.max(0, -tokensAt(nanoTime.getAsLong())) / perSecond * NANOSECONDS));
    }

    private double tokensAt(long now) {
        return Math.min(capacity, tokens + (now - countedAt) / NANOSECONDS * perSecond);
    }
}
