package io.partita.planner.execute.write.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.planner.execute.access.SharedSnapshot;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a transaction that is read-only, or that is SERIALIZABLE and reads more than whole keys. It keeps the pages that a
 * SERIALIZABLE one has read, for its commit to check. Safe for any number of threads.
 */
final class TransactionSnapshot {

    private final SharedSnapshot shared;
    private final Set<QueryRequest> queries = new LinkedHashSet<>();
    private final Set<ScanRequest> scans = new LinkedHashSet<>();
    private final AtomicBoolean isReleased = new AtomicBoolean();

    /** Counted on after the limits, where only a transaction without writes can commit. */
    private int pages;

    private long bytes;

    TransactionSnapshot(ItemStore store, Duration maxAge) {
        this.shared = new SharedSnapshot(store, () -> new SnapshotRequest(null, maxAge));
    }

    SharedSnapshot shared() {
        return shared;
    }

    synchronized void keep(QueryRequest request, Page page) {
        keep(queries, request, RangeReads.bytesOf(page, request.options().consistent()));
    }

    synchronized void keep(ScanRequest request, Page page) {
        keep(scans, request, RangeReads.bytesOf(page, request.options().consistent()));
    }

    private <R> void keep(Set<R> requests, R request, long evaluated) {
        if (!fits() || requests.add(request)) {
            pages++;
            bytes += Math.max(0, evaluated);
        }
    }

    private boolean fits() {
        return pages <= RangeReads.MAX_PAGES && bytes <= RangeReads.MAX_BYTES;
    }

    synchronized boolean hasPages() {
        return pages > 0;
    }

    /**
     * What the commit has to check, or null for nothing.
     *
     * @throws QueryException TRANSACTION_TOO_LARGE
     */
    synchronized @Nullable RangeReads reads() {
        Snapshot snapshot = shared.ifOpen();
        if (!fits()) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_TOO_LARGE,
                    "the SERIALIZABLE transaction has read " + pages + " pages with " + bytes
                            + " bytes, and one that writes can read "
                            + RangeReads.MAX_PAGES + " with " + RangeReads.MAX_BYTES
                            + "; nothing was committed. Read less, or take READ_COMMITTED");
        }
        return snapshot == null || pages == 0
                ? null
                : new RangeReads(snapshot, List.copyOf(queries), List.copyOf(scans));
    }

    /** Ends the transaction's use of it. A second call does nothing. */
    void release() {
        if (isReleased.compareAndSet(false, true)) {
            shared.release();
        }
    }
}
