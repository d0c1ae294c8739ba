package io.partita.engine.partitions.routing;

import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lease.Leases;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Finishes or drops the drafts whose clients have gone. For one thread. */
public final class DraftRecovery {
    public static final Duration PAUSE = Duration.ofSeconds(1);

    /** The table with the verdicts. */
    public static final String RECORDS = DraftRecords.TABLE;

    private final Drafts drafts;
    private final Leases<String> leases;
    private final Set<String> abandoned = new HashSet<>();

    public DraftRecovery(
            CatalogSource catalog,
            CatalogChanges changes,
            ReplicaSets sets,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.drafts = new Drafts(catalog, changes, sets, clock, false);
        this.leases = new Leases<>(nanoTime);
    }

    /** Decides all drafts of a single engine that has just been opened. It may have lost the last writes of their forks. */
    public void afterRestart() {
        abandoned.addAll(drafts.catalog.catalog().forks().drafts());
        abandoned.forEach(draft -> drafts.end(draft, false));
    }

    /** Returns the pause before the next step, or null if there are no drafts. */
    public @Nullable Duration step() {
        Set<String> open = drafts.catalog.catalog().forks().drafts();
        leases.retain(open);
        abandoned.retainAll(open);
        boolean isAtWork = false;
        StoreException failure = null;
        for (String draft : open) {
            try {
                isAtWork |= isAbandoned(draft) && drafts.end(draft, true).entries() > 0;
            } catch (StoreException ofOne) {
                failure = ofOne;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return open.isEmpty() ? null : isAtWork ? Duration.ZERO : PAUSE;
    }

    /** Helping with a committed draft does no harm, so that waits for no lease. */
    private boolean isAbandoned(String draft) {
        DraftRecords.State state = abandoned.contains(draft) ? null : drafts.records.find(draft);
        if (state == null) {
            return true;
        }
        return state.commitTime() != 0
                ? leases.hasExpired(draft, state, PAUSE)
                : state.heartbeat() != null && leases.hasExpired(draft, state, DraftRequest.LEASE);
    }
}
