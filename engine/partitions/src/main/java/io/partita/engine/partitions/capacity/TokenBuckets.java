package io.partita.engine.partitions.capacity;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * The token buckets of one dimension. Each partition has an equal share of the units in a bucket of one second. What overflows goes into a pool,
 * from which any partition may draw: that is both burst and adaptive capacity. A second bucket for each partition holds its own limit.
 *
 * <p>A request is admitted while the balance is above 0, because its size is known only afterwards. So a balance can be negative. Not safe for
 * threads.
 */
final class TokenBuckets {
    /** In place of the position of a partition: the request is spread over all. */
    static final int ANY = -1;

    /** Refilling looks at every partition, so it is not done for every request. */
    private static final long REFILL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Rates rates;
    private final double[] shares;
    private final double[] limits;
    private double pool;
    private long refilled;

    /**
     * How the buckets fill.
     *
     * @param units of all partitions together, a second
     * @param partitionUnits the most of one partition, a second
     * @param poolSeconds for how long unused units are kept in the pool
     */
    record Rates(double units, double partitionUnits, double poolSeconds, int partitions) {}

    /** Buckets with one second of units. */
    TokenBuckets(Rates rates, long now) {
        this.rates = rates;
        this.shares = new double[rates.partitions()];
        this.limits = new double[rates.partitions()];
        this.refilled = now;
        Arrays.fill(shares, share());
        Arrays.fill(limits, rates.partitionUnits());
    }

    private double share() {
        return rates.units() / rates.partitions();
    }

    /** Buckets of other rates, with the debts of these. A smaller pool keeps as many seconds of units as this one has. */
    TokenBuckets with(Rates other, long now) {
        if (other.equals(rates)) {
            return this;
        }
        refill(now);
        TokenBuckets next = new TokenBuckets(other, now);
        double debt =
                Arrays.stream(shares).map(balance -> Math.max(0, -balance)).sum();
        next.pool = Math.min(pool * Math.min(1, other.units() / rates.units()), other.units() * other.poolSeconds());
        for (int i = 0; i < next.shares.length; i++) {
            next.take(i, debt / next.shares.length);
        }
        return next;
    }

    void refill(long now) {
        if (now - refilled < REFILL_NANOS) {
            return;
        }
        double seconds = (now - refilled) / 1e9;
        refilled = now;
        double share = share();
        for (int i = 0; i < shares.length; i++) {
            double filled = shares[i] + seconds * share;
            shares[i] = Math.min(filled, share);
            pool += filled - shares[i];
            limits[i] = Math.min(limits[i] + seconds * rates.partitionUnits(), rates.partitionUnits());
        }
        // Debts are paid before the pool overflows, or a hot partition would repay them from its own share alone.
        for (int i = 0; i < shares.length; i++) {
            take(i, 0);
        }
        pool = Math.min(pool, rates.units() * rates.poolSeconds());
    }

    /** The units that a request for a partition can use without debt. */
    double balance(int position) {
        return pool + (position == ANY ? Arrays.stream(shares).sum() : shares[position]);
    }

    /** Whether a partition has used all that one partition may. */
    boolean isAtLimit(int position) {
        return (position == ANY ? Arrays.stream(limits).sum() : limits[position]) <= 0;
    }

    double units() {
        return rates.units();
    }

    /** @param units negative for a refund */
    void charge(int position, double units) {
        if (position == ANY) {
            for (int i = 0; i < shares.length; i++) {
                charge(i, units / shares.length);
            }
        } else {
            limits[position] -= units;
            take(position, units);
        }
    }

    private void take(int position, double units) {
        shares[position] -= units;
        double drawn = Math.min(pool, Math.max(0, -shares[position]));
        shares[position] += drawn;
        pool -= drawn;
    }
}
