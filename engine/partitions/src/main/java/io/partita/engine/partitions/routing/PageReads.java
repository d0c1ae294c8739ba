package io.partita.engine.partitions.routing;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.CollectionRange;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.storage.key.KeyEncoding;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Query and Scan: one page each, from one partition or from several one after the other. */
final class PageReads {

    private static final int MAX_SEGMENTS = 1_000_000;

    private final Tables tables;
    private final Snapshots snapshots;
    private final boolean freshIndexes;
    private final IndexCatchUp indexWaits;

    PageReads(Tables tables, ReplicaSets sets, Snapshots snapshots, boolean freshIndexes) {
        this.tables = tables;
        this.snapshots = snapshots;
        this.freshIndexes = freshIndexes;
        this.indexWaits = new IndexCatchUp(tables, sets);
    }

    Page query(QueryRequest request) {
        Snapshot snapshot = request.options().snapshot();
        // One replica has all of a page of a table or local index, and reads it from one state.
        if (!Snapshot.OF_REQUEST.equals(snapshot)
                || !ReadTarget.of(tables.table(request.table()), request.index())
                        .isGlobalIndex()) {
            return snapshots.read(snapshot, sets -> queryOnce(request, sets));
        }
        return briefly(
                request.table(),
                request.index(),
                own -> snapshots.read(
                        own,
                        sets -> queryOnce(request.withOptions(request.options().in(own)), sets)));
    }

    private <T> T briefly(String table, @Nullable String index, Function<Snapshot, T> reading) {
        return snapshots.briefly(snapshots.of(Map.of(table, index == null ? Set.of() : Set.of(index))), reading);
    }

    private Page queryOnce(QueryRequest request, IntFunction<SetReads> sets) {

        ReadTarget target = ReadTarget.of(tables.table(request.table()), request.index());
        KeyCondition condition = request.key();
        ReadOptions options = request.options();
        target.check(options);
        QueryCheck.check(target, condition);
        target.checkFilterHasNoKeys(options.filter());
        KeyRange range = CollectionRange.of(target.keyspace(), condition);
        Item startKey = options.startKey();
        if (startKey != null) {
            range = range.behind(StartKey.ofQuery(target, condition, startKey), !request.ascending());
        }
        boolean strong = prepare(target, options);
        PageAssembly page = assembly(target, options);
        Partition partition = target.partitions()
                .owner(KeyEncoding.hash(Objects.requireNonNull(target.keyspace().partitionOf(condition))));
        page.add(sets.apply(partition.replicaSetId()).read(page.next(range, !request.ascending()), strong));
        return page.finished();
    }

    Page scan(ScanRequest request) {
        Function<@Nullable Snapshot, Page> reading = snapshot -> snapshots.read(
                snapshot,
                sets -> scanOnce(
                        () -> tables.table(request.table()),
                        request.withOptions(request.options().in(snapshot)),
                        sets));
        Snapshot snapshot = request.options().snapshot();
        return Snapshot.OF_REQUEST.equals(snapshot)
                ? briefly(request.table(), request.index(), reading)
                : reading.apply(snapshot);
    }

    Page scan(Table table, Cut cut, @Nullable Item startKey) {
        ScanRequest request = new ScanRequest(
                table.name(), null, 0, 1, ReadOptions.DEFAULT.in(cut.snapshot()).startingAfter(startKey));
        return snapshots.read(cut.snapshot(), sets -> scanOnce(() -> table, request, sets));
    }

    private Page scanOnce(Supplier<Table> table, ScanRequest request, IntFunction<SetReads> sets) {
        checkSegments(request);
        ReadTarget target = ReadTarget.of(table.get(), request.index());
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
                page.add(sets.apply(partition.replicaSetId()).read(next, strong));
                if (page.isFull()) {
                    break;
                }
            }
        }
        return page.finished();
    }

    /** How many entries a scan of everything would find, if every partition knows. */
    OptionalLong count(String table, @Nullable String index, boolean consistent) {
        return count(table, index, ReadOptions.DEFAULT.withConsistent(consistent));
    }

    OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        Function<Snapshot, OptionalLong> reading = own -> count(table, index, ReadOptions.DEFAULT.in(own));
        return snapshot.equals(Snapshot.OF_REQUEST) ? briefly(table, index, reading) : reading.apply(snapshot);
    }

    private OptionalLong count(String table, @Nullable String index, ReadOptions options) {
        return snapshots.read(options.snapshot(), sets -> countOnce(table, index, options.counting(), sets));
    }

    private OptionalLong countOnce(
            String table, @Nullable String index, ReadOptions options, IntFunction<SetReads> sets) {
        ReadTarget target = ReadTarget.of(tables.table(table), index);

        target.check(options);
        boolean strong = prepare(target, options);
        PageAssembly all = new PageAssembly(target, options);
        long count = 0;
        for (Partition partition : target.partitions().partitions()) {
            KeyRange range = target.keyspace().range(partition.range());
            OptionalLong part = sets.apply(partition.replicaSetId()).count(all.next(range, false), strong);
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
                        .reducedBy(tables.understood(options.reduction()))
                        .withConsistent(options.consistent() && !target.isGlobalIndex()));
    }

    /**
     * Waits for a global index if the read asks for that, and returns whether the read has to be strong. The sets of an
     * index may have acknowledged to others what a replica near by has not applied yet.
     */
    private boolean prepare(ReadTarget target, ReadOptions options) {
        boolean isOwnState = Snapshot.OF_REQUEST.equals(options.snapshot());
        if (!target.isGlobalIndex() || (options.snapshot() != null && !isOwnState)) {
            return options.consistent() || isOwnState;
        } else if (options.consistent() || isOwnState) {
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
