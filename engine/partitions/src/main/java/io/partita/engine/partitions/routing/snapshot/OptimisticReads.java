package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.partitions.replicaset.HeldViews;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads one state of a cluster without a snapshot: it reads first, and then asks the leaders whether a write has changed what it has read. If none has,
 * all reads were current when the first question was sent. No write waits, and no clock is read. Safe for any number of threads.
 *
 * <p>Source: Kung and Robinson, "On optimistic methods for concurrency control", TODS 1981.
 */
final class OptimisticReads {
    private static final String PREFIX = "optimistic-";
    private static final int MOST_ATTEMPTS = 4;

    /** For all attempts together. A longer read is likely to be overtaken, and can afford a snapshot. */
    private static final long MOST_BYTES = 4L << 20;

    private final Tables tables;
    private final ReplicaSets sets;
    private final LongSupplier ids;
    private final Map<Snapshot, ReadAttempt> running = new ConcurrentHashMap<>();

    OptimisticReads(Tables tables, ReplicaSets sets, LongSupplier ids) {
        this.tables = tables;
        this.sets = sets;
        this.ids = ids;
    }

    /** Works as {@link io.partita.engine.api.ItemStore#readOptimistically} says. */
    <T> @Nullable T read(Function<Snapshot, @Nullable T> reading) {
        long bytesLeft = MOST_BYTES;
        for (int number = 1; number <= MOST_ATTEMPTS && bytesLeft > 0; number++) {
            Snapshot state = new Snapshot(PREFIX + Long.toHexString(ids.getAsLong()));
            ReadAttempt attempt = new ReadAttempt(tables, sets, number > 1, bytesLeft);
            running.put(state, attempt);
            try {
                T result = reading.apply(state);
                if (result == null || attempt.isAbandoned()) {
                    return null;
                } else if (attempt.isConfirmed()) {
                    return result;
                }
            } catch (RuntimeException failure) {
                if (attempt.isAbandoned()) {
                    return null;
                }
                throw failure;
            } finally {
                running.remove(state);
            }
            bytesLeft = attempt.bytesLeft();
            CallLimit.current().check();
        }
        return null;
    }

    /**
     * The attempt that a read names, or null if it names a snapshot.
     *
     * @throws StoreException SNAPSHOT_GONE if the attempt has ended
     */
    @Nullable
    ReadAttempt attempt(Snapshot state) {
        if (!state.id().startsWith(PREFIX)) {
            return null;
        }
        ReadAttempt attempt = running.get(state);
        if (attempt == null) {
            throw HeldViews.gone();
        }
        return attempt;
    }
}
