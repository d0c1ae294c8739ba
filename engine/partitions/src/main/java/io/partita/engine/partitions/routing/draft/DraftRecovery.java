package io.partita.engine.partitions.routing.draft;

import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lease.Leases;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Finishes or drops the drafts whose clients have gone. One thread takes its steps. */
public final class DraftRecovery {
    public static final Duration PAUSE = Duration.ofSeconds(1);

    /** The table with the verdicts. */
    public static final String RECORDS = DraftRecords.TABLE;

    /** How often it looks for the records of drafts that have no fork yet, or none any more. */
    private static final Duration SEARCH = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private final Drafts drafts;
    private final Leases<String> leases;
    private final Set<String> abandoned = ConcurrentHashMap.newKeySet();

    /** The drafts that may still have a record. */
    private final Set<String> open = new TreeSet<>();

    private long nextSearch;

    public DraftRecovery(
            CatalogSource catalog,
            CatalogChanges changes,
            ReplicaSets sets,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.drafts = new Drafts(catalog, changes, sets, clock, false);
        this.leases = new Leases<>(nanoTime);
        this.nanoTime = nanoTime;
        this.nextSearch = nanoTime.getAsLong();
    }

    /** Whether a database has had drafts. */
    public static boolean concerns(Catalog catalog) {
        return catalog.table(RECORDS) != null || !catalog.forks().drafts().isEmpty();
    }

    /** Has the next steps end a draft, whatever its lease says. For any thread. */
    public void abandon(String draft) {
        abandoned.add(draft);
    }

    /** Fails for a draft that still waits to be dropped, because its forks may lack writes. For any thread. */
    public void checkAlive(String draft) {
        if (abandoned.contains(draft)) {
            throw Drafts.expired();
        }
    }

    /** Decides all drafts of a single engine that has just been opened. It may have lost the last writes of their forks. */
    public void afterRestart() {
        abandoned.addAll(drafts.catalog.catalog().forks().drafts());
        abandoned.addAll(drafts.records.all());
        abandoned.forEach(draft -> drafts.end(draft, false));
    }

    /** Returns the pause before the next step, or null if there are no drafts. */
    public @Nullable Duration step() {
        open.addAll(drafts.catalog.catalog().forks().drafts());
        open.addAll(abandoned);
        if (nanoTime.getAsLong() - nextSearch >= 0) {
            nextSearch = nanoTime.getAsLong() + SEARCH.toNanos();
            open.addAll(drafts.records.all());
        }
        leases.retain(open);
        boolean isAtWork = false;
        StoreException failure = null;
        for (String draft : List.copyOf(open)) {
            try {
                isAtWork |= isAbandoned(draft) && end(draft).entries() > 0;
            } catch (StoreException ofOne) {
                failure = ofOne;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return open.isEmpty() ? null : isAtWork ? Duration.ZERO : PAUSE;
    }

    private DraftAnswer end(String draft) {
        DraftAnswer answer = drafts.end(draft, true);
        if (answer.isDone()) {
            open.remove(draft);
            abandoned.remove(draft);
        }
        return answer;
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
