package io.partita.engine.api.request;

import io.partita.engine.api.error.StoreException;
import java.util.List;

/**
 * The pages that a transaction has read in a snapshot. It commits only if each would be the same at its commit time.
 */
public record RangeReads(Snapshot snapshot, List<QueryRequest> queries, List<ScanRequest> scans) {

    /** The most pages of one transaction. */
    public static final int MAX_PAGES = 10_000;

    /** The most bytes that the pages evaluate together. Writers of the ranges wait while the store reads them again. */
    public static final long MAX_BYTES = 64L << 20;

    public RangeReads {
        queries = List.copyOf(queries);
        scans = List.copyOf(scans);
        checkPages(queries.size() + scans.size());
    }

    /** Refuses more than {@link #MAX_PAGES} pages with VALIDATION. */
    public static void checkPages(int pages) {
        if (pages > MAX_PAGES) {
            throw StoreException.validation("A transaction has read " + pages + " pages, and the most is " + MAX_PAGES);
        }
    }

    /** At least so many bytes were evaluated for a page that was read at this price. */
    public static long bytesOf(Page page, boolean consistent) {
        return (long) (page.consumed().readUnits() * (consistent ? 4096 : 8192)) - 4096;
    }

    public int pages() {
        return queries.size() + scans.size();
    }
}
