package io.partita.engine.partitions.routing;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.GrantedRows;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.snapshot.SetRanges;
import io.partita.engine.partitions.routing.snapshot.Snapshots;
import io.partita.engine.partitions.routing.units.CapacityUnits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads of items by their primary keys. */
final class ItemReads {
    /** The most bytes of items in one answer: 16 MB. */
    private static final long MAX_BATCH_BYTES = 16L << 20;

    private final Tables tables;
    private final ReplicaSets sets;
    private final Snapshots snapshots;

    ItemReads(Tables tables, ReplicaSets sets, Snapshots snapshots) {
        this.snapshots = snapshots;
        this.tables = tables;
        this.sets = sets;
    }

    GetResponse get(GetRequest request) {
        return snapshots.read(request.snapshot(), reads -> getOnce(request, reads));
    }

    private GetResponse getOnce(GetRequest request, IntFunction<SetReads> reads) {
        Table table = snapshots.table(request.table(), request.snapshot());
        byte[] storageKey = storageKey(table, request);
        SetReads set = reads.apply(replicaSetId(table, storageKey));
        List<@Nullable Item> granted = granted(set, List.of(storageKey), request.snapshot());
        return response(
                request,
                granted == null
                        ? set.get(storageKey, isStrong(request.consistent(), request.snapshot()))
                        : granted.get(0));
    }

    /** The rows if they have come with their locks, or null. */
    private static @Nullable List<@Nullable Item> granted(
            SetReads set, List<byte[]> storageKeys, @Nullable Snapshot snapshot) {
        GrantedRows rows = snapshot == null ? GrantedRows.current() : null;
        return rows == null ? null : rows.take(storageKeys, () -> set.getEach(storageKeys, true));
    }

    /** Resolves a table of a store of one process, or returns null if there is none of that name. */
    @Nullable
    DirectTable direct(String name) {
        Catalog catalog = tables.known();
        Table table = catalog.table(name);
        return table == null ? null : new ResolvedTable(tables, catalog, table, sets.set(0));
    }

    private static boolean isStrong(boolean consistent, @Nullable Snapshot snapshot) {
        return consistent || Snapshot.OF_REQUEST.equals(snapshot);
    }

    Pending<GetResponse> begin(GetRequest request) {
        if (request.snapshot() != null) {
            return Pending.refused();
        }
        Table table = tables.known(request.table());
        byte[] storageKey = storageKey(table, request);
        return Tables.unlessMoved(sets.set(replicaSetId(table, storageKey)).begin(storageKey, request.consistent()))
                .map(item -> response(request, item));
    }

    private static byte[] storageKey(Table table, GetRequest request) {
        byte[] storageKey = storageKey(table, request.key());
        request.projection().checkDistinct();
        return storageKey;
    }

    static byte[] storageKey(Table table, PrimaryKey key) {
        KeyValidation.check(table.key(), key);
        return table.items().keyOf(key);
    }

    static Consumed consumed(@Nullable Item item, boolean consistent) {
        return Consumed.read(CapacityUnits.read(item == null ? 0 : item.sizeBytes(), consistent));
    }

    private static GetResponse response(GetRequest request, @Nullable Item item) {
        return new GetResponse(
                item == null ? null : request.projection().apply(item), consumed(item, request.consistent()));
    }

    private static int replicaSetId(Table table, byte[] storageKey) {
        return table.partitions().owner(storageKey).replicaSetId();
    }

    BatchGetResponse batchGet(BatchGetRequest request) {
        return snapshots.read(request.snapshot(), reads -> batchGetOnce(request, reads));
    }

    /** Returns the table of a batch that is well formed. */
    Table checked(BatchGetRequest request) {
        Table table = snapshots.table(request.table(), request.snapshot());
        checkKeys(table, request.keys());
        request.projection().checkDistinct();
        return table;
    }

    private BatchGetResponse batchGetOnce(BatchGetRequest request, IntFunction<SetReads> reads) {

        Table table = checked(request);
        List<byte[]> storageKeys = new ArrayList<>(request.keys().size());
        for (int i = 0; i < request.keys().size(); i++) {
            storageKeys.add(table.items().keyOf(request.keys().get(i)));
        }
        int first = replicaSetId(table, storageKeys.get(0));
        for (int i = 1; i < storageKeys.size(); i++) {
            if (replicaSetId(table, storageKeys.get(i)) != first) {
                return fromSeveralSets(request, table, storageKeys, reads);
            }
        }
        List<@Nullable Item> granted = granted(reads.apply(first), storageKeys, request.snapshot());
        return answer(
                request,
                granted != null
                        ? granted
                        : reads.apply(first).getEach(storageKeys, isStrong(request.consistent(), request.snapshot())));
    }

    private BatchGetResponse fromSeveralSets(
            BatchGetRequest request, Table table, List<byte[]> storageKeys, IntFunction<SetReads> reads) {
        Map<Integer, SetKeys> byReplicaSet = new LinkedHashMap<>();
        for (int i = 0; i < request.keys().size(); i++) {
            byte[] storageKey = storageKeys.get(i);
            byReplicaSet
                    .computeIfAbsent(replicaSetId(table, storageKey), replicaSetId -> new SetKeys())
                    .add(i, storageKey);
        }
        if (Snapshot.OF_REQUEST.equals(request.snapshot())) {
            return snapshots.briefly(() -> scope(request), own -> batchGet(request.in(own)));
        }
        List<@Nullable Item> items =
                new ArrayList<>(Collections.nCopies(request.keys().size(), null));
        byReplicaSet.forEach((replicaSetId, keys) ->
                keys.read(reads.apply(replicaSetId), isStrong(request.consistent(), request.snapshot()), items));
        return answer(request, items);
    }

    private Snapshots.Scope scope(BatchGetRequest request) {
        Table table = tables.table(request.table());
        SetRanges ranges = new SetRanges();
        request.keys()
                .forEach(key -> ranges.add(
                        table.partitions(), KeyRange.ofKey(table.items().keyOf(key))));
        return new Snapshots.Scope(ranges);
    }

    /** The keys of a batch that belong to one set, with their positions in it. */
    private static final class SetKeys {
        private final List<Integer> positions = new ArrayList<>();
        private final List<byte[]> storageKeys = new ArrayList<>();

        void add(int position, byte[] storageKey) {
            positions.add(position);
            storageKeys.add(storageKey);
        }

        void read(SetReads set, boolean consistent, List<@Nullable Item> items) {
            List<@Nullable Item> read = set.getEach(storageKeys, consistent);
            for (int i = 0; i < read.size(); i++) {
                items.set(positions.get(i), read.get(i));
            }
        }
    }

    private static void checkKeys(Table table, List<PrimaryKey> keys) {
        if (keys.isEmpty()) {
            throw StoreException.validation("1 validation error detected: Value at 'requestItems." + table.name()
                    + ".member.keys' failed to satisfy constraint: Member must have length greater than or equal to 1");
        } else if (keys.size() > BatchGetRequest.MAX_KEYS) {
            throw StoreException.validation("Too many items requested for the BatchGetItem call");
        }
        for (PrimaryKey key : keys) {
            KeyValidation.check(table.key(), key);
        }
        if (new HashSet<>(keys).size() < keys.size()) {
            throw StoreException.validation("Provided list of item keys contains duplicates");
        }
    }

    private static BatchGetResponse answer(BatchGetRequest request, List<@Nullable Item> read) {
        return answer(request.keys(), request.projection().prepared(), request.consistent(), read);
    }

    static BatchGetResponse answer(
            List<PrimaryKey> keys, UnaryOperator<Item> projection, boolean consistent, List<@Nullable Item> read) {
        List<Item> items = new ArrayList<>(read.size());
        double units = 0;
        long bytes = 0;
        for (int i = 0; i < read.size(); i++) {
            Item item = read.get(i);
            int size = item == null ? 0 : item.sizeBytes();
            if (bytes + size > MAX_BATCH_BYTES) {
                List<PrimaryKey> unprocessed = keys.subList(i, read.size());
                return new BatchGetResponse(items, unprocessed, Consumed.read(units));
            }
            bytes += size;
            units += CapacityUnits.read(size, consistent);
            if (item != null) {
                items.add(projection.apply(item));
            }
        }
        return new BatchGetResponse(items, List.of(), Consumed.read(units));
    }
}
