package io.partita.engine.partitions.routing;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.BucketRanges;
import io.partita.engine.partitions.keyspace.CollectionRange;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.routing.lookup.IndexCatchUp;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.snapshot.Cut;
import io.partita.engine.partitions.routing.snapshot.Snapshots;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Query and Scan: one page each, from one partition or from several one after the other. A range merges buckets. */
final class PageReads {

    private static final int MAX_SEGMENTS = 1_000_000;

    private final Tables tables;
    private final Snapshots snapshots;
    private final boolean freshIndexes;

    /** The replica set of an embedded store, or null in a cluster. */
    private final @Nullable ReplicaSet onlySet;

    private final IndexCatchUp indexWaits;

    PageReads(Tables tables, ReplicaSets sets, Snapshots snapshots, boolean freshIndexes, boolean isEmbedded) {
        this.onlySet = isEmbedded ? sets.set(0) : null;
        this.tables = tables;
        this.snapshots = snapshots;
        this.freshIndexes = freshIndexes;
        this.indexWaits = new IndexCatchUp(tables, sets);
    }

    Page query(QueryRequest request) {
        Snapshot snapshot = request.options().snapshot();
        // One replica has all of a page of a table or local index, and reads it from one state.
        if (!Snapshot.OF_REQUEST.equals(snapshot)
                || !tables.following(() -> ReadTarget.of(tables.table(request.table()), request.index()))
                        .isGlobalIndex()) {
            return snapshots.read(snapshot, sets -> queryOnce(request, sets));
        }
        Page page = onlySet == null
                ? null
                : snapshots
                        .read(
                                null,
                                sets -> Optional.ofNullable(onlySet.readIndexAtRest(
                                        tables.table(request.table()).id(), () -> queryOnce(request, sets, true))))
                        .orElse(null);
        return page != null
                ? page
                : briefly(
                        request.table(),
                        request.index(),
                        own -> snapshots.read(
                                own,
                                sets -> queryOnce(
                                        request.withOptions(request.options().in(own)), sets)));
    }

    private <T> T briefly(String table, @Nullable String index, Function<Snapshot, T> reading) {
        return snapshots.briefly(snapshots.of(Map.of(table, index == null ? Set.of() : Set.of(index))), reading);
    }

    private Page queryOnce(QueryRequest request, IntFunction<SetReads> sets) {
        return queryOnce(request, sets, false);
    }

    /** @param isCaughtUp whether the caller has waited for the global index already */
    private Page queryOnce(QueryRequest request, IntFunction<SetReads> sets, boolean isCaughtUp) {
        return underItsNames(
                snapshots.table(request.table(), request.options().snapshot()),
                request.index(),
                request.options(),
                target -> queryOnce(target, request, sets, isCaughtUp));
    }

    private Page queryOnce(ReadTarget target, QueryRequest request, IntFunction<SetReads> sets, boolean isCaughtUp) {
        KeyCondition condition = request.key();
        ReadOptions options = request.options();
        target.check(options);
        QueryCheck.check(target, condition);
        target.checkFilterHasNoKeys(options.filter());
        KeyRange collection = CollectionRange.of(target.keyspace(), condition);
        KeyRange range = collection;
        Item startKey = options.startKey();
        if (startKey != null) {
            range = range.behind(StartKey.ofQuery(target, condition, startKey), !request.ascending());
        }
        boolean strong = isCaughtUp || prepare(target, options);
        // The range has no NULL in the given attributes, nor in the one after them.
        PageAssembly page = assembly(
                target, options, target.hasNullsFrom(condition.further().size() + 2));
        Partition partition = target.partitions().owner(collection.from());
        page.add(sets.apply(partition.replicaSetId()).read(page.next(range, !request.ascending()), strong));
        return page.finished();
    }

    Page scan(ScanRequest request) {
        OrderedRange range = request.range();
        Page page =
                range != null && Snapshot.OF_REQUEST.equals(request.options().snapshot())
                        ? snapshots
                                .read(null, sets -> withoutSnapshot(request, range, sets))
                                .orElse(null)
                        : null;
        if (page != null) {
            return page;
        }
        Function<@Nullable Snapshot, Page> reading = snapshot -> snapshots.read(
                snapshot,
                sets -> scanOnce(
                        () -> snapshots.table(request.table(), snapshot),
                        request.withOptions(request.options().in(snapshot)),
                        sets));
        Snapshot snapshot = request.options().snapshot();
        return Snapshot.OF_REQUEST.equals(snapshot)
                ? briefly(request.table(), request.index(), reading)
                : reading.apply(snapshot);
    }

    /** Reads a range from one committed state, where that is possible without opening a snapshot, which costs more than a short page. */
    private Optional<Page> withoutSnapshot(ScanRequest request, OrderedRange range, IntFunction<SetReads> sets) {
        checkSegments(request);
        ReadTarget target = ReadTarget.of(tables.table(request.table()), request.index());
        target.check(request.options());
        Supplier<Page> reading = () -> rangeOnce(target, range, request.options(), sets, true);
        if (target.isGlobalIndex()) {
            return Optional.ofNullable(
                    onlySet == null
                            ? null
                            : onlySet.readIndexAtRest(target.table().id(), reading));
        }
        // One replica reads a page of a table from one state.
        return onlySet != null || range.collection(target.key()) != null
                ? Optional.of(reading.get())
                : Optional.empty();
    }

    Page scan(Table table, Cut cut, @Nullable Item startKey) {
        ScanRequest request = new ScanRequest(
                table.name(), null, 0, 1, ReadOptions.DEFAULT.in(cut.snapshot()).startingAfter(startKey));
        return snapshots.read(cut.snapshot(), sets -> scanOnce(() -> table, request, sets));
    }

    private Page scanOnce(Supplier<Table> table, ScanRequest request, IntFunction<SetReads> sets) {
        checkSegments(request);
        return underItsNames(
                table.get(), request.index(), request.options(), target -> scanOnce(target, request, sets));
    }

    private Page scanOnce(ReadTarget target, ScanRequest request, IntFunction<SetReads> sets) {
        ReadOptions options = request.options();
        target.check(options);
        if (request.range() != null) {
            return rangeOnce(target, request.range(), options, sets, prepare(target, options));
        }
        HashRange segment = HashRange.part(request.segment(), request.totalSegments());
        byte[] start =
                options.startKey() == null ? null : StartKey.ofScan(target, request, segment, options.startKey());
        if (start != null) {
            segment = new HashRange(target.keyspace().positionOf(start), segment.end());
        }
        boolean strong = prepare(target, options);
        PageAssembly page = assembly(target, options, target.hasNullsFrom(1));
        for (Partition partition : target.partitions().partitions()) {
            for (KeyRange range : scanned(target, partition.range().intersection(segment))) {
                PageRequest next = page.next(start == null ? range : range.behind(start, false), false);
                page.add(sets.apply(partition.replicaSetId()).read(next, strong));
                if (page.isFull()) {
                    return page.finished();
                }
            }
        }
        return page.finished();
    }

    /** A snapshot keeps the names that the keys had at its opening. Its replicas refuse all others, so a read tries the former ones in turn. */
    private static Page underItsNames(
            Table table, @Nullable String index, ReadOptions options, Function<ReadTarget, Page> reading) {
        StoreException first = null;
        for (Table named = table; named != null; named = named.beforeRenaming()) {
            try {
                return reading.apply(ReadTarget.of(named, index));
            } catch (StoreException refusal) {
                if (refusal.code() != ErrorCode.VALIDATION
                        || options.snapshot() == null
                        || Snapshot.OF_REQUEST.equals(options.snapshot())) {
                    throw refusal;
                }
                first = first == null ? refusal : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** The keys of some hashes, without the entries that begin with NULL, which lie at the end of each bucket. */
    private static List<KeyRange> scanned(ReadTarget target, @Nullable HashRange hashes) {
        if (hashes == null) {
            return List.of();
        }
        KeyRange all = target.keyspace().range(hashes);
        return target.hasNullsFrom(0)
                ? BucketRanges.of(target.keyspace(), OrderedRange.notNull(List.of()), null).stream()
                        .map(all::intersection)
                        .filter(range -> !range.isEmpty())
                        .toList()
                : List.of(all);
    }

    private Page rangeOnce(
            ReadTarget target, OrderedRange range, ReadOptions options, IntFunction<SetReads> sets, boolean strong) {
        QueryCheck.check(target, range);
        byte[] start = options.startKey() == null ? null : StartKey.storageKey(target, options.startKey());
        List<KeyRange> buckets = BucketRanges.of(target.keyspace(), range, start);
        PageAssembly page = assembly(target, options, false);
        if (!buckets.isEmpty()) {
            page.add(new BucketReads(target.partitions(), sets, strong, page.next(buckets, !range.ascending())).page());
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
        ReadTarget target = ReadTarget.of(snapshots.table(table, options.snapshot()), index);

        target.check(options);
        if (target.hasNullsFrom(0)) {
            // The sizes of partitions include the entries that a scan passes over.
            return OptionalLong.empty();
        }
        boolean strong = prepare(target, options);
        PageAssembly all = new PageAssembly(target, options, false);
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
    private static PageAssembly assembly(ReadTarget target, ReadOptions options, boolean skipsNulls) {
        return new PageAssembly(
                target, options.withConsistent(options.consistent() && !target.isGlobalIndex()), skipsNulls);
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
        } else if (total > 1 && request.range() != null) {
            throw StoreException.validation("A range is read in order, so it has no segments");
        }
    }
}
