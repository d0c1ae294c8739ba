package io.partita.engine.partitions.partition.staging;

/**
 * The time of a replica set: the logical part of a hybrid logical clock, in microseconds. Commands advance it, so it is the same on all replicas, and
 * never goes back. It is 0 until the first command with a time arrives, and writes have no commit time until then.
 */
public final class StagedTime {

    private volatile long committed;
    private long staged;

    public StagedTime(long committed) {
        this.committed = committed;
        this.staged = committed;
    }

    /** The time as committed; any thread may ask. */
    public long committed() {
        return committed;
    }

    public long staged() {
        return staged;
    }

    /** Advances to a time, unless it has passed it. */
    public void reach(long time) {
        staged = Math.max(staged, time);
    }

    /** A time above all earlier ones, or 0 if the set has no time yet. */
    public long next() {
        return staged == 0 ? 0 : ++staged;
    }

    /** The batch was committed. */
    public void publish() {
        committed = staged;
    }

    /** The batch was not committed. */
    public void discard() {
        staged = committed;
    }
}
