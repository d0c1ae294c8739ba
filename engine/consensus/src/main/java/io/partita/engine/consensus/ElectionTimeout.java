package io.partita.engine.consensus;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The election timeout of all groups of a host. It doubles when a group gives up a leader that still runs, and halves after each calm period. A
 * leader that was killed does not count, so a failover stays quick. Safe for any number of threads.
 */
final class ElectionTimeout {
    private static final Logger LOG = System.getLogger(ElectionTimeout.class.getName());
    private static final int MOST_FACTOR = 16;
    private static final long CALM_NANOS = Duration.ofMinutes(1).toNanos();

    /** Maintenance comes once a second. If it is this late, the process waits for the processor. */
    private static final long LATE_NANOS = Duration.ofMillis(1_300).toNanos();

    /** After a leader's last heartbeat, a follower waits for up to two timeouts, and reports the loss within this further time. */
    private static final long REPORT_NANOS = Duration.ofSeconds(3).toNanos();

    private final int leastMillis;
    private final int mostMillis;
    private final LongSupplier nanoTime;
    private int millis;
    private long grown;
    private long calmSince;
    private long tended;
    private long explainedUntil;

    ElectionTimeout(ConsensusOptions options, LongSupplier nanoTime) {
        this.leastMillis = options.electionMillis();
        // A leader's lease is a part of its timeout, and must not outlast the timeout of any follower.
        this.mostMillis = options.leaseReads() == null ? leastMillis * MOST_FACTOR : leastMillis;
        this.nanoTime = nanoTime;
        this.millis = leastMillis;
        this.tended = nanoTime.getAsLong();
        this.calmSince = tended;
        this.grown = tended - CALM_NANOS;
        this.explainedUntil = tended;
    }

    synchronized int millis() {
        return millis;
    }

    /** A process that ends closes its connections. That explains the next losses, even if the process runs again before they are reported. */
    synchronized void peerHasLeft() {
        explainedUntil = nanoTime.getAsLong() + 2 * TimeUnit.MILLISECONDS.toNanos(millis) + REPORT_NANOS;
    }

    /** One stall costs several groups their leaders, and counts once. */
    synchronized void leaderWasTooSlow() {
        long now = nanoTime.getAsLong();
        if (now - explainedUntil < 0) {
            return;
        }
        calmSince = now;
        if (millis < mostMillis && now - grown > TimeUnit.MILLISECONDS.toNanos(millis)) {
            grown = now;
            change(millis * 2);
        }
    }

    /** Each group calls this about once a second. */
    synchronized void tend() {
        long now = nanoTime.getAsLong();
        if (now - tended > LATE_NANOS) {
            calmSince = now;
        } else if (millis > leastMillis && now - calmSince > CALM_NANOS) {
            calmSince = now;
            change(millis / 2);
        }
        tended = now;
    }

    private void change(int next) {
        LOG.log(
                Level.INFO,
                next > millis
                        ? "A leader has answered too slowly, so the election timeout of this node is now {0} ms"
                        : "The leaders are steady, so the election timeout of this node is now {0} ms",
                next);
        millis = next;
    }
}
