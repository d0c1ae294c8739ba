package io.partita.engine.api.lease;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Decides when the leases of other processes have expired. An owner stores a heartbeat, which is any value that changes with
 * each renewal. Its lease has expired when this process has seen the same heartbeat for the length of the lease, by its own
 * monotonic clock. So the dates of two machines are never compared.
 *
 * <p>The owner of an expired lease may only be paused. The caller therefore takes over by a compare-and-set on the heartbeat,
 * and the owner makes each of its writes conditional on still being the owner. Safe to share between threads.
 *
 * @param <K> the name of a lease
 */
public final class Leases<K> {
    private final LongSupplier nanoTime;
    private final Map<K, Sighting> sightings = new ConcurrentHashMap<>();

    private record Sighting(Object heartbeat, long since) {}

    public Leases(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Notes the heartbeat that the caller has just read, and returns whether it has stood still for the length of the lease.
     *
     * @param heartbeat is compared with {@code equals}, and includes the owner
     */
    public boolean hasExpired(K lease, Object heartbeat, Duration length) {
        long now = nanoTime.getAsLong();
        Sighting first = sightings.merge(
                lease,
                new Sighting(heartbeat, now),
                (old, next) -> old.heartbeat().equals(heartbeat) ? old : next);
        return now - first.since() >= length.toNanos();
    }

    /** The monotonic clock, by which this process also renews its own leases. */
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Forgets a lease that has ended. */
    public void forget(K lease) {
        sightings.remove(lease);
    }

    /** Forgets all leases but these. */
    public void retain(Set<K> leases) {
        sightings.keySet().retainAll(leases);
    }
}
