package io.partita.planner.queries.read.page;

import io.partita.engine.api.pace.TokenBucket;
import io.partita.engine.api.request.Page;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Workers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a scan from consuming more read units in a second than it may, all segments together: before a page is read, as
 * long is waited as what was read before should have taken. The waiting is done in short steps, so that a statement can
 * be stopped.
 */
public final class ScanPace {

    private final double unitsPerSecond;
    private final Workers.Pause pause;
    private final Execution execution;
    private final @Nullable TokenBucket bucket;

    /** The clock of the bucket: only waiting pays for units. */
    private final AtomicLong waitedNanos = new AtomicLong();

    /**
     * A pace.
     *
     * @param unitsPerSecond 0 for as fast as possible
     */
    public ScanPace(double unitsPerSecond, Workers.Pause pause, Execution execution) {
        this.unitsPerSecond = unitsPerSecond;
        this.pause = pause;
        this.execution = execution;
        this.bucket = unitsPerSecond > 0 ? new TokenBucket(unitsPerSecond, 0, waitedNanos::get) : null;
    }

    /** Waits until the next page may be read. Those who wait do so one after another. */
    public void await() {
        if (bucket != null) {
            synchronized (this) {
                Duration debt = bucket.debt();
                pause.inSteps(debt, execution);
                waitedNanos.addAndGet(debt.toNanos());
            }
        }
    }

    /** Takes note of what a page has consumed. */
    public void read(Page page) {
        if (bucket != null) {
            bucket.take(page.consumed().readUnits());
        }
    }

    /** The most items of a page, so that one page does not consume more than a second's units; at least 1. */
    public long itemsOfAPage(long averageBytes, boolean consistent) {
        if (unitsPerSecond <= 0 || averageBytes <= 0) {
            return Integer.MAX_VALUE;
        }
        return (long) Math.max(1, unitsPerSecond * AccessRead.bytesOfAUnit(consistent) / averageBytes);
    }
}
