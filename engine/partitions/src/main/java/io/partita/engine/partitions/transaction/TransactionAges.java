package io.partita.engine.partitions.transaction;

import io.partita.engine.partitions.command.TransactionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * For how long this node has seen transactions unfinished. The time in an id cannot say that: it is from another node's
 * clock. Safe for any number of threads.
 */
public final class TransactionAges {
    private final LongSupplier nanoClock;
    private final Map<TransactionId, Long> firstSeen = new HashMap<>();

    public TransactionAges(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Notes which transactions are unfinished now, and forgets the others. */
    public synchronized void observe(Set<TransactionId> unfinished) {
        long now = nanoClock.getAsLong();
        firstSeen.keySet().retainAll(unfinished);
        unfinished.forEach(id -> firstSeen.putIfAbsent(id, now));
    }

    /** The age of a transaction; zero if it was not observed. */
    public synchronized Duration of(TransactionId id) {
        long now = nanoClock.getAsLong();
        return Duration.ofNanos(now - firstSeen.getOrDefault(id, now));
    }

    /** The greatest age among these transactions; zero if there are none. */
    public Duration oldest(Set<TransactionId> ids) {
        return ids.stream().map(this::of).max(Duration::compareTo).orElse(Duration.ZERO);
    }
}
