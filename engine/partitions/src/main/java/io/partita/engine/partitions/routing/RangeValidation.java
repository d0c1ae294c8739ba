package io.partita.engine.partitions.routing;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.snapshot.SetRanges;
import io.partita.engine.partitions.routing.snapshot.SnapshotId;
import io.partita.engine.partitions.routing.snapshot.Snapshots;
import io.partita.engine.partitions.transaction.ReadGuards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the pages which a transaction has read are still the same. The coordinator first guards their ranges: the item collection of a
 * query, and the whole table of a scan or of a global index. It then reads each page in the old snapshot and in a new one. So only a change that
 * the transaction could have seen makes it fail.
 */
final class RangeValidation {

    /** Above this, the tables are guarded as a whole, because the guards of a replica set are one row. */
    private static final int MOST_RANGES = 100;

    private final Tables tables;
    private final Snapshots snapshots;
    private final PageReads pages;

    RangeValidation(Tables tables, Snapshots snapshots, PageReads pages) {
        this.tables = tables;
        this.snapshots = snapshots;
        this.pages = pages;
    }

    ReadGuards guards(@Nullable RangeReads reads) {
        if (reads == null || reads.pages() == 0) {
            return ReadGuards.NONE;
        }

        // Refuses what is no open snapshot before anything is locked.
        SnapshotId unused = SnapshotId.decode(reads.snapshot());
        SetRanges ranges = new SetRanges();
        Set<String> whole = new TreeSet<>();
        List<QueryRequest> queries = new ArrayList<>(reads.queries());
        for (ScanRequest scan : reads.scans()) {
            KeyCondition collection = scan.index() != null
                    ? null
                    : scan.collection(tables.table(scan.table()).key());
            if (collection == null) {
                whole.add(scan.table());
            } else {
                queries.add(new QueryRequest(scan.table(), null, collection, true, scan.options()));
            }
        }
        for (QueryRequest query : queries) {
            ReadTarget target = ReadTarget.of(tables.table(query.table()), query.index());
            if (target.isGlobalIndex() || queries.size() > MOST_RANGES) {
                whole.add(query.table());
            } else {
                QueryCheck.check(target, query.key());
                Table table = target.table();
                ranges.add(
                        table.partitions(),
                        KeyRange.ofPrefix(
                                table.items().begin(query.key().partition()).toByteArray()));
            }
        }
        whole.stream().map(tables::table).forEach(table -> ranges.addAll(table.items(), table.partitions()));
        return new ReadGuards(ranges.bySet(), reads.pages(), () -> validate(reads));
    }

    private void validate(RangeReads reads) {
        Map<String, Set<String>> indexes = new TreeMap<>();
        BiConsumer<String, @Nullable String> use = (table, index) -> {
            Set<String> names = indexes.computeIfAbsent(table, unused -> new TreeSet<>());
            if (index != null) {
                names.add(index);
            }
        };
        reads.queries().forEach(query -> use.accept(query.table(), query.index()));
        reads.scans().forEach(scan -> use.accept(scan.table(), scan.index()));
        // The guards keep the ranges as they are, so the snapshot needs no moment.
        Supplier<Snapshots.Scope> scope = () -> snapshots.of(indexes).get().byCommitTime();
        boolean unused = snapshots.briefly(scope, now -> {
            Comparison comparison = new Comparison(reads.snapshot(), now);
            reads.queries()
                    .forEach(query -> comparison.compare(
                            query.table(), query.options(), in -> pages.query(query.withOptions(in))));
            reads.scans()
                    .forEach(scan ->
                            comparison.compare(scan.table(), scan.options(), in -> pages.scan(scan.withOptions(in))));
            return true;
        });
    }

    /** Compares pages in two snapshots. */
    private static final class Comparison {

        private final Snapshot then;
        private final Snapshot now;
        private long bytes;

        Comparison(Snapshot then, Snapshot now) {
            this.then = then;
            this.now = now;
        }

        void compare(String table, ReadOptions options, Function<ReadOptions, Page> reading) {
            Page read = reading.apply(options.withConsistent(false).in(then));
            Page current = reading.apply(options.withConsistent(false).in(now));
            bytes += RangeReads.bytesOf(read, false);
            if (bytes > RangeReads.MAX_BYTES) {
                throw StoreException.validation("A transaction has read at least " + bytes
                        + " bytes in ranges, and the most is " + RangeReads.MAX_BYTES);
            } else if (read.count() != current.count()
                    || !read.items().equals(current.items())
                    || !Objects.equals(read.lastKey(), current.lastKey())) {
                throw new StoreException(
                        ErrorCode.TRANSACTION_CONFLICT,
                        "Another transaction has changed rows of the table " + table + " that this one has read");
            }
        }
    }
}
