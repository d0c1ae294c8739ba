package io.partita.planner.queries.read.context;

/**
 * Read units that scans may take together, and have taken. Safe to share between threads.
 *
 * <p>A scan that was let in because of its estimate is not stopped by what comes of rounding up each of its pages.
 */
final class ScanQuota {
    private static final double ROUNDING = 1.1;

    private final double limit;
    private double reserved;
    private double expected;
    private double taken;
    private volatile boolean countsKeys;

    /**
     * A quota.
     *
     * @param limit read units; 0 lets nothing in
     */
    ScanQuota(double limit) {
        this.limit = limit;
    }

    double limit() {
        return limit;
    }

    /** Whether a scan that would cost so much may begin beside those that have. */
    synchronized boolean admits(double units) {
        return limit > 0 && committed() + units <= limit;
    }

    /** What the scans that have begun will take, as far as is known. */
    synchronized double committed() {
        return taken > ROUNDING * expected ? taken : reserved;
    }

    /**
     * Takes note of a scan that begins.
     *
     * @param stopsEarly whether it is expected to take less, so that others may begin beside it
     */
    synchronized void reserve(double units, boolean stopsEarly) {
        expected += units;
        reserved += stopsEarly ? 0 : units;
    }

    /** Takes note that reads by key take of it too. */
    void countKeys() {
        countsKeys = true;
    }

    boolean countsKeys() {
        return countsKeys;
    }

    synchronized void take(double units) {
        taken += units;
    }

    /** Takes as many of the units as the limit leaves, and returns them. */
    synchronized double takeWithinLimit(double units) {
        double granted = Math.min(units, limit - taken);
        taken += granted;
        return granted;
    }

    synchronized double taken() {
        return taken;
    }

    synchronized double left() {
        return Math.max(limit, ROUNDING * Math.min(expected, limit)) - taken;
    }
}
