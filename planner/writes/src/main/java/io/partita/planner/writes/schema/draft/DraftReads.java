package io.partita.planner.writes.schema.draft;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reads the tables of a draft. Whatever the draft has not changed is read where all clients read it. Safe for any number of threads. */
final class DraftReads {

    private static final Page NO_ROWS = new Page(List.of(), 0, 0, null, Consumed.NOTHING);

    private final DraftTables tables;

    /** For each open snapshot, the names under which the engine had its tables. A cursor goes on with them after the draft has changed or ended. */
    private final Map<String, Map<String, String>> snapshots = new ConcurrentHashMap<>();

    DraftReads(DraftTables tables) {
        this.tables = tables;
    }

    Snapshot open(SnapshotRequest request) {
        Map<String, String> names = new HashMap<>();
        Map<String, Set<String>> indexes = new HashMap<>();
        Objects.requireNonNull(request.indexes()).forEach((name, ofTable) -> {
            String stored = tables.forReading(name);
            if (stored != null) {
                names.put(name, stored);
                indexes.put(stored, ofTable);
            }
        });
        Snapshot snapshot = tables.forks.ask(
                () -> tables.base.openSnapshot(new SnapshotRequest(indexes, request.maxAge(), request.lease())));
        snapshots.put(snapshot.id(), names);
        return snapshot;
    }

    void release(Snapshot snapshot) {
        snapshots.remove(snapshot.id());
        tables.base.release(snapshot);
    }

    /** Reads a table where the engine has it. A fork is read strongly, so that the transaction sees its own writes. */
    private <T> T read(String table, @Nullable Snapshot snapshot, T none, BiFunction<String, Boolean, T> reading) {
        String frozen = snapshot == null
                ? null
                : snapshots.getOrDefault(snapshot.id(), Map.of()).get(table);
        String stored = frozen == null ? tables.forReading(table) : frozen;
        try {
            return stored == null
                    ? none
                    : tables.forks.ask(
                            () -> reading.apply(stored, tables.state().tables().containsKey(table)));
        } catch (StoreException failure) {
            throw frozen != null && !frozen.equals(table) && failure.code() == ErrorCode.RESOURCE_NOT_FOUND
                    ? new StoreException(
                            ErrorCode.SNAPSHOT_GONE,
                            "The rows of \"" + StoredNames.shown(table)
                                    + "\" were rolled back, truncated or dropped while they were being read",
                            failure)
                    : failure;
        }
    }

    GetResponse get(GetRequest request) {
        DraftState.Edit edit = tables.state().items().get(new ItemId(request.table(), request.key()));
        if (edit != null) {
            return new GetResponse(
                    edit.after() == null ? null : request.projection().apply(edit.after()), Consumed.NOTHING);
        }
        return read(
                request.table(),
                request.snapshot(),
                new GetResponse(null, Consumed.NOTHING),
                (stored, isOwn) -> tables.base.get(new GetRequest(
                        stored,
                        request.key(),
                        request.projection(),
                        isOwn || request.consistent(),
                        request.snapshot())));
    }

    BatchGetResponse batchGet(BatchGetRequest request) {
        return read(
                request.table(),
                request.snapshot(),
                new BatchGetResponse(List.of(), List.of(), Consumed.NOTHING),
                (stored, isOwn) -> tables.base.batchGet(new BatchGetRequest(
                        stored,
                        request.keys(),
                        request.projection(),
                        isOwn || request.consistent(),
                        request.snapshot())));
    }

    Page query(QueryRequest request) {
        ReadOptions options = request.options();
        return read(
                request.table(),
                options.snapshot(),
                NO_ROWS,
                (stored, isOwn) -> tables.base.query(new QueryRequest(
                        stored,
                        request.index(),
                        request.key(),
                        request.ascending(),
                        options.withConsistent(isOwn || options.consistent()))));
    }

    SearchResponse search(SearchRequest request) {
        return read(
                request.table(),
                null,
                SearchResponse.NOTHING,
                (stored, isOwn) -> tables.base.search(request.withTable(stored)));
    }

    Page scan(ScanRequest request) {
        if (tables.state().items().keySet().stream().anyMatch(id -> id.table().equals(request.table()))) {
            return request.segment() == 0 ? edited(request) : NO_ROWS;
        }
        ReadOptions options = request.options();
        return read(
                request.table(),
                options.snapshot(),
                NO_ROWS,
                (stored, isOwn) -> tables.base.scan(
                        request.withTable(stored).withOptions(options.withConsistent(isOwn || options.consistent()))));
    }

    /** All views, types or sequences, as one page. */
    private Page edited(ScanRequest request) {
        SystemTable table = SystemTable.named(request.table());
        Map<ItemId, @Nullable Item> all = new LinkedHashMap<>();
        table.readAll(tables.base, "")
                .forEach(item ->
                        all.put(new ItemId(request.table(), PrimaryKey.of(item.get(table.partitionKey()))), item));
        tables.state()
                .items()
                .forEach((id, edit) -> all.put(id, id.table().equals(request.table()) ? edit.after() : null));
        ReadOptions options = request.options();
        List<Item> items = all.values().stream()
                .filter(item -> item != null
                        && (options.filter() == null || options.filter().test(item)))
                .map(options.projection()::apply)
                .toList();
        return new Page(options.countOnly() ? List.of() : items, items.size(), items.size(), null, Consumed.NOTHING);
    }
}
