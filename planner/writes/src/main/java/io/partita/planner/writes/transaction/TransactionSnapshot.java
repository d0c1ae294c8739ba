package io.partita.planner.writes.transaction;

import com.google.common.collect.Sets;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.planner.queries.access.SharedSnapshot;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.transaction.commit.CommitFailures;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a transaction that is read-only, or that is SERIALIZABLE and reads more than whole keys. It keeps the pages that a
 * SERIALIZABLE one has read, for its commit to check. Safe for any number of threads.
 */
final class TransactionSnapshot {

    private final ItemStore store;
    private final SharedSnapshot shared;
    private final Map<String, TableReads> tables = new LinkedHashMap<>();
    private final AtomicBoolean isReleased = new AtomicBoolean();
    private int keptPages;

    private static final class TableReads {
        final Set<QueryRequest> queries = new LinkedHashSet<>();
        final Set<ScanRequest> scans = new LinkedHashSet<>();

        /** Whether some reads were not kept, so that the transaction depends on all rows. */
        boolean isWhole;

        int pages;
        long bytes;
    }

    TransactionSnapshot(ItemStore store, Duration maxAge) {
        this.store = store;
        this.shared = new SharedSnapshot(store, () -> new SnapshotRequest(null, maxAge));
    }

    SharedSnapshot shared() {
        return shared;
    }

    Page read(QueryRequest request) {
        return read(
                request.table(), request.options(), state -> page(request, state), reads -> reads.queries.add(request));
    }

    Page read(ScanRequest request) {
        return read(
                request.table(), request.options(), state -> page(request, state), reads -> reads.scans.add(request));
    }

    private Page page(QueryRequest request, Snapshot state) {
        return store.query(request.withOptions(request.options().in(state)));
    }

    private Page page(ScanRequest request, Snapshot state) {
        return store.scan(request.withOptions(request.options().in(state)));
    }

    /** A page is read again if the snapshot has advanced meanwhile. */
    private Page read(String table, ReadOptions options, Function<Snapshot, Page> reading, Predicate<TableReads> keep) {
        while (true) {
            Snapshot state = Objects.requireNonNull(shared.ifOpen());
            Page page = reading.apply(state);
            synchronized (this) {
                if (state.equals(shared.ifOpen())) {
                    TableReads reads = of(table);
                    reads.isWhole |= keptPages > RangeReads.MAX_PAGES;
                    if (reads.isWhole || keep.test(reads)) {
                        keptPages += reads.isWhole ? 0 : 1;
                        reads.pages++;
                        reads.bytes += Math.max(0, RangeReads.bytesOf(page, options.consistent()));
                    }
                    return page;
                }
            }
        }
    }

    private TableReads of(String table) {
        return tables.computeIfAbsent(table, first -> new TableReads());
    }

    /** Makes the transaction depend on all rows of a table. Only a draft can check that. */
    synchronized void dependOn(String table) {
        of(table).isWhole = true;
    }

    synchronized boolean hasPages() {
        return !tables.isEmpty();
    }

    /** Returns the table with the most reads if one commit cannot check those of all tables but the owned ones. */
    synchronized Optional<String> beyondCommit(Set<String> owned) {
        return fit(except(owned))
                ? Optional.empty()
                : Sets.difference(tables.keySet(), owned).stream()
                        .max(Comparator.<String, Boolean>comparing(table -> of(table).isWhole)
                                .thenComparingLong(table -> of(table).bytes));
    }

    private List<TableReads> except(Set<String> owned) {
        return Sets.difference(tables.keySet(), owned).stream().map(tables::get).toList();
    }

    private static boolean fit(List<TableReads> all) {
        return all.stream().noneMatch(reads -> reads.isWhole)
                && pages(all) <= RangeReads.MAX_PAGES
                && bytes(all) <= RangeReads.MAX_BYTES;
    }

    private static int pages(List<TableReads> all) {
        return all.stream().mapToInt(reads -> reads.pages).sum();
    }

    private static long bytes(List<TableReads> all) {
        return all.stream().mapToLong(reads -> reads.bytes).sum();
    }

    /**
     * What the commit has to check, or null for nothing.
     *
     * @param owned the tables that need no check
     * @throws QueryException TRANSACTION_TOO_LARGE
     */
    synchronized @Nullable RangeReads reads(Set<String> owned) {
        Snapshot snapshot = shared.ifOpen();
        List<TableReads> all = except(owned);
        if (!fit(all)) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_TOO_LARGE,
                    "the SERIALIZABLE transaction has read " + pages(all) + " pages with " + bytes(all)
                            + " bytes, and one that writes can read "
                            + RangeReads.MAX_PAGES + " with " + RangeReads.MAX_BYTES
                            + "; nothing was committed. Read less, or take READ_COMMITTED");
        }
        return snapshot == null || all.isEmpty()
                ? null
                : new RangeReads(
                        snapshot,
                        all.stream().flatMap(reads -> reads.queries.stream()).toList(),
                        all.stream().flatMap(reads -> reads.scans.stream()).toList());
    }

    /**
     * Goes on in the current state, in which all that was read has to be the same.
     *
     * @param owned the tables that need no check
     * @param keys checks the items that were read by key
     * @throws QueryException TRANSACTION_CONFLICT
     */
    synchronized void advance(Set<String> owned, Consumer<Snapshot> keys) {
        Snapshot then = Objects.requireNonNull(shared.ifOpen());
        shared.advance(now -> {
            keys.accept(now);
            for (String table : Sets.difference(tables.keySet(), owned)) {
                if (!isSame(table, then, now)) {
                    throw new QueryException(
                            QueryErrorCode.TRANSACTION_CONFLICT,
                            "another transaction has changed rows of the table \"" + table + "\" that this one has read"
                                    + CommitFailures.AGAIN);
                }
            }
        });
    }

    private boolean isSame(String table, Snapshot then, Snapshot now) {
        TableReads reads = of(table);
        if (!reads.isWhole) {
            return reads.queries.stream().allMatch(query -> areSame(page(query, then), page(query, now)))
                    && reads.scans.stream().allMatch(scan -> areSame(page(scan, then), page(scan, now)));
        }
        Item start = null;
        do {
            ScanRequest scan = new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT.startingAfter(start));
            Page page = page(scan, then);
            if (!areSame(page, page(scan, now))) {
                return false;
            }
            start = page.lastKey();
        } while (start != null);
        return true;
    }

    private static boolean areSame(Page then, Page now) {
        CallLimit.current().check();
        return then.count() == now.count()
                && then.items().equals(now.items())
                && Objects.equals(then.lastKey(), now.lastKey());
    }

    /** Ends the transaction's use of it. A second call does nothing. */
    void release() {
        if (isReleased.compareAndSet(false, true)) {
            shared.release();
        }
    }
}
