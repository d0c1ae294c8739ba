package io.partita.engine.remote.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How fast requests may go and how many may be repeated, for each table by itself. Only tables with recent failures
 * have an entry. Safe for any number of threads.
 */
final class RetryBudgets {
    private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long FIRST_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double GAP_AFTER_SUCCESS = 0.95;
    private static final int RETRIES = 100;
    private static final double RETRIES_FOR_SUCCESS = 0.5;

    private final Map<Scope, Budget> budgets = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    /** What an endpoint limits by itself: the reads or the writes of a table, an index or an operation. */
    record Scope(String resource, CallEffect effect) {}

    RetryBudgets(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns 0 and takes the turn if a request may go now; otherwise the nanoseconds until the next turn. */
    long takeTurn(Scope scope) {
        Budget budget = budgets.get(scope);
        return budget == null ? 0 : budget.takeTurn(nanoTime.getAsLong());
    }

    void succeeded(Scope scope) {
        Budget budget = budgets.get(scope);
        if (budget != null && budget.isOld(nanoTime.getAsLong())) {
            budgets.remove(scope, budget);
        } else if (budget != null) {
            budget.succeeded();
        }
    }

    /** Halves the pace, once for all requests that were under way together. */
    void throttled(Scope scope, long sentAt) {
        failing(scope).throttled(sentAt, nanoTime.getAsLong());
    }

    /** Whether a request may be repeated that failed for another reason than throttling. */
    boolean takeRetry(Scope scope) {
        return failing(scope).takeRetry();
    }

    private Budget failing(Scope scope) {
        long now = nanoTime.getAsLong();
        budgets.values().removeIf(budget -> budget.isOld(now));
        Budget budget = budgets.computeIfAbsent(scope, absent -> new Budget(now));
        budget.lastFailure = now;
        return budget;
    }

    private static final class Budget {
        private volatile long lastFailure;
        private double retries = RETRIES;
        private long gap;
        private long lastTurn;
        private long lastSlowed;

        /** The gap after the first of the latest refusals in a row. Further ones may be an outage, which says nothing of the capacity. */
        private long threshold;

        private boolean isRefused;

        Budget(long now) {
            lastFailure = now;
            lastTurn = now;
        }

        boolean isOld(long now) {
            return now - lastFailure > MEMORY_NANOS;
        }

        synchronized long takeTurn(long now) {
            long wait = Math.max(0, gap - Math.max(0, now - lastTurn));
            if (wait == 0) {
                lastTurn = now;
            }
            return wait;
        }

        /** As in TCP's slow start, the pace doubles up to the threshold. */
        synchronized void succeeded() {
            gap = Math.min((long) (gap * GAP_AFTER_SUCCESS), Math.max(threshold, gap / 2));
            isRefused = false;
            retries = Math.min(RETRIES, retries + RETRIES_FOR_SUCCESS);
        }

        synchronized void throttled(long sentAt, long now) {
            if (gap == 0 || sentAt - lastSlowed >= 0) {
                gap = Math.min(LONGEST_GAP_NANOS, Math.max(FIRST_GAP_NANOS, 2 * gap));
                lastSlowed = now;
                threshold = isRefused ? threshold : gap;
                isRefused = true;
            }
        }

        synchronized boolean takeRetry() {
            if (retries < 1) {
                return false;
            }
            retries--;
            return true;
        }
    }
}
