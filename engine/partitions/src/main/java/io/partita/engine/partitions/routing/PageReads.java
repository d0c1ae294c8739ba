package io.partita.engine.partitions.routing;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.keyspace.CollectionRange;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Query and Scan: one page each, from one partition or from several one after the other. */
final class PageReads {
    /** The most bytes of entries evaluated for one page: 1 MB. */
    static final long MAX_PAGE_BYTES = 1L << 20;

    private static final int MAX_SEGMENTS = 1_000_000;

    private final Tables tables;
    private final ReplicaSets sets;
    private final boolean freshIndexes;
    private final IndexCatchUp indexWaits;

    PageReads(Tables tables, ReplicaSets sets, boolean freshIndexes) {
        this.tables = tables;
        this.sets = sets;
        this.freshIndexes = freshIndexes;
        this.indexWaits = new IndexCatchUp(tables, sets);
    }

    Page query(QueryRequest request) {
        return tables.following(() -> queryOnce(request));
    }

    private Page queryOnce(QueryRequest request) {
        ReadTarget target = ReadTarget.of(tables.table(request.table()), request.index());
        KeyCondition condition = request.key();
        ReadOptions options = request.options();
        target.check(options);
        QueryCheck.check(target.keyspace().key(), condition);
        target.checkFilterHasNoKeys(options.filter());
        KeyRange range = CollectionRange.of(target.keyspace(), condition);
        Item startKey = options.startKey();
        if (startKey != null) {
            range = range.behind(StartKey.ofQuery(target, condition, startKey), !request.ascending());
        }
        boolean strong = prepare(target, options);
        PageAssembly page = assembly(target, options);
        byte[] collection = target.keyspace().begin(condition.partition()).toByteArray();
        Partition partition = target.partitions().owner(Keyspace.hashOf(collection));
        page.add(sets.set(partition.replicaSetId()).read(page.next(range, !request.ascending()), strong));
        return page.finished();
    }

    Page scan(ScanRequest request) {
        return tables.following(() -> scanOnce(request));
    }

    private Page scanOnce(ScanRequest request) {
        checkSegments(request);
        ReadTarget target = ReadTarget.of(tables.table(request.table()), request.index());
        ReadOptions options = request.options();
        target.check(options);
        HashRange segment = HashRange.part(request.segment(), request.totalSegments());
        byte[] start =
                options.startKey() == null ? null : StartKey.ofScan(target, request, segment, options.startKey());
        if (start != null) {
            segment = new HashRange(Keyspace.hashOf(start), segment.last());
        }
        boolean strong = prepare(target, options);
        PageAssembly page = assembly(target, options);
        for (Partition partition : target.partitions().partitions()) {
            HashRange hashes = partition.range().intersection(segment);
            if (hashes != null) {
                KeyRange range = target.keyspace().range(hashes);
                PageRequest next = page.next(start == null ? range : range.behind(start, false), false);
                page.add(sets.set(partition.replicaSetId()).read(next, strong));
                if (page.isFull()) {
                    break;
                }
            }
        }
        return page.finished();
    }

    /** How many entries a scan of everything would find, if every partition knows. */
    OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return tables.following(() -> countOnce(table, index, consistent));
    }

    private OptionalLong countOnce(String table, @Nullable String index, boolean consistent) {
        ReadTarget target = ReadTarget.of(tables.table(table), index);
        ReadOptions options = ReadOptions.DEFAULT.counting().withConsistent(consistent);
        target.check(options);
        boolean strong = prepare(target, options);
        PageAssembly all = new PageAssembly(target, options);
        long count = 0;
        for (Partition partition : target.partitions().partitions()) {
            KeyRange range = target.keyspace().range(partition.range());
            OptionalLong part = sets.set(partition.replicaSetId()).count(all.next(range, false), strong);
            if (part.isEmpty()) {
                return part;
            }
            count += part.getAsLong();
        }
        return OptionalLong.of(count);
    }

    /** A global index costs the same units however it is read. */
    private PageAssembly assembly(ReadTarget target, ReadOptions options) {
        return new PageAssembly(
                target,
                options.withFilter(tables.understood(options.filter()))
                        .withConsistent(options.consistent() && !target.isGlobalIndex()));
    }

    /**
     * Waits for a global index if the read asks for that, and returns whether the read has to be strong. The sets of an
     * index may have acknowledged to others what a replica near by has not applied yet.
     */
    private boolean prepare(ReadTarget target, ReadOptions options) {
        if (!target.isGlobalIndex()) {
            return options.consistent();
        } else if (options.consistent()) {
            // Later pages follow a first one that has waited.
            if (options.startKey() == null) {
                indexWaits.catchUp(target.table());
            }
            return true;
        } else if (freshIndexes) {
            indexWaits.awaitBriefly(target.table());
        }
        return freshIndexes;
    }

    private static void checkSegments(ScanRequest request) {
        int total = request.totalSegments();
        if (total < 1 || total > MAX_SEGMENTS) {
            throw StoreException.validation("1 validation error detected: Value '" + total
                    + "' at 'totalSegments' failed to satisfy constraint: Member must have value "
                    + (total < 1 ? "greater than or equal to 1" : "less than or equal to " + MAX_SEGMENTS));
        } else if (request.segment() < 0) {
            throw StoreException.validation("1 validation error detected: Value '" + request.segment()
                    + "' at 'segment' failed to satisfy constraint: Member must have value greater than or equal to 0");
        } else if (request.segment() >= total) {
            throw StoreException.validation("The Segment parameter is zero-based and must be less than parameter"
                    + " TotalSegments: Segment: " + request.segment() + " is not less than TotalSegments: " + total);
        }
    }
}
