package io.partita.planner.execute.schema.draft;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.gate.GuardOwners;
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
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.execute.schema.draft.DraftState.Slot;
import io.partita.planner.execute.write.transaction.ItemId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the tables of a draft. Whatever the draft has not changed is read where all clients read it. Safe for any number of threads. */
final class DraftReads {

    private static final Page NO_ROWS = new Page(List.of(), 0, 0, null, Consumed.NOTHING);

    private final DraftTables tables;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicLong opened = new AtomicLong();
    private final Map<Snapshot, Frozen> snapshots = new ConcurrentHashMap<>();

    /** The ranges whose first page was read from the copy, and whose last page is yet to come. Guarded by the lock. */
    private final Set<Object> loaded = new HashSet<>();

    private volatile boolean isWriting;

    /**
     * The state that a statement reads.
     *
     * @param pristine the tables of the draft that are read from their origins
     * @param own null unless the statement writes into the draft while it reads
     */
    private record Frozen(
            Set<String> pristine,
            @Nullable Snapshot shared,
            @Nullable Snapshot own) {}

    /** A query or a scan that can be sent to any table. */
    private interface Range {
        Page read(ItemStore store, String table, ReadOptions options);
    }

    DraftReads(DraftTables tables) {
        this.tables = tables;
    }

    /** Says whether the next statement writes into the draft while it reads. It must not see those writes, which takes a copy of all rows. */
    void setWriting(boolean writes) {
        isWriting = writes;
    }

    private @Nullable Slot find(String table) {
        return tables.state().find(table);
    }

    <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    Snapshot open(SnapshotRequest request) {
        Map<String, Set<String>> shared = new HashMap<>();
        Set<String> pristine = new HashSet<>();
        Map<String, Set<String>> own = new HashMap<>();
        Objects.requireNonNull(request.indexes())
                .forEach((name, indexes) -> locked(() -> {
                    Slot slot = find(name);
                    if (slot == null) {
                        shared.put(name, indexes);
                    } else if (slot.rows().arePristine()
                            && slot.table().inherited().containsAll(indexes)) {
                        pristine.add(name);
                    } else if (isWriting && !GuardOwners.isGuardTable(name)) {
                        slot.rows().retain(slot.table().definition().indexes());
                        slot.rows().loadAll();
                        indexes.forEach(
                                index -> slot.table().definition().index(index).ifPresent(slot.rows()::provide));
                        own.put(slot.rows().table(), indexes);
                    }
                    return name;
                }));
        pristine.addAll(shared.keySet());
        Snapshot snapshot = new Snapshot("draft-" + opened.incrementAndGet());
        snapshots.put(
                snapshot,
                new Frozen(
                        pristine,
                        shared.isEmpty()
                                ? null
                                : tables.base.openSnapshot(
                                        new SnapshotRequest(shared, request.maxAge(), request.lease())),
                        own.isEmpty()
                                ? null
                                : tables.scratch.store().openSnapshot(new SnapshotRequest(own, request.maxAge()))));
        return snapshot;
    }

    void release(Snapshot snapshot) {
        Frozen frozen = snapshots.remove(snapshot);
        if (frozen != null && frozen.shared() != null) {
            tables.base.release(frozen.shared());
        }
        if (frozen != null && frozen.own() != null) {
            tables.scratch.store().release(frozen.own());
        }
    }

    private @Nullable Frozen frozen(@Nullable Snapshot snapshot) {
        return snapshot == null ? null : snapshots.get(snapshot);
    }

    /** The snapshot in which a table is read that the draft does not hold. */
    private @Nullable Snapshot shared(@Nullable Snapshot snapshot) {
        Frozen frozen = frozen(snapshot);
        return frozen == null ? snapshot : frozen.shared();
    }

    /** The snapshot of the copies of a table, or null for their present state. */
    private @Nullable Snapshot own(String table, @Nullable Frozen frozen) {
        return frozen == null || GuardOwners.isGuardTable(table) ? null : frozen.own();
    }

    GetResponse get(GetRequest request) {
        DraftState.Edit edit = tables.state().items().get(new ItemId(request.table(), request.key()));
        if (edit != null) {
            return new GetResponse(
                    edit.after() == null ? null : request.projection().apply(edit.after()), Consumed.NOTHING);
        } else if (find(request.table()) == null) {
            return tables.base.get(request.in(shared(request.snapshot())));
        }
        BatchGetResponse found = batchGet(new BatchGetRequest(
                request.table(), List.of(request.key()), request.projection(), true, request.snapshot()));
        return new GetResponse(found.items().stream().findFirst().orElse(null), found.consumed());
    }

    BatchGetResponse batchGet(BatchGetRequest request) {
        Slot slot = find(request.table());
        Frozen frozen = frozen(request.snapshot());
        if (slot == null) {
            return tables.base.batchGet(request.in(shared(request.snapshot())));
        } else if (frozen != null && frozen.pristine().contains(request.table())) {
            return tables.base.batchGet(
                    new BatchGetRequest(slot.table().origin(), request.keys(), request.projection(), true, null));
        } else if (own(request.table(), frozen) != null) {
            return tables.scratch
                    .store()
                    .batchGet(new BatchGetRequest(
                            slot.rows().table(), request.keys(), request.projection(), true, frozen.own()));
        }
        return new BatchGetResponse(
                locked(() -> slot.rows().get(request.keys())).values().stream()
                        .map(request.projection()::apply)
                        .toList(),
                List.of(),
                Consumed.NOTHING);
    }

    Page query(QueryRequest request) {
        return page(
                request.table(),
                request.index(),
                request.options(),
                request.withOptions(ReadOptions.DEFAULT),
                (store, table, options) -> store.query(
                        new QueryRequest(table, request.index(), request.key(), request.ascending(), options)));
    }

    Page scan(ScanRequest request) {
        if (tables.state().items().keySet().stream().anyMatch(id -> id.table().equals(request.table()))) {
            return request.segment() == 0 ? edited(request) : NO_ROWS;
        }
        return page(
                request.table(),
                request.index(),
                request.options(),
                request.range() == null ? null : request.withOptions(ReadOptions.DEFAULT),
                (store, table, options) -> store.scan(request.withTable(table).withOptions(options)));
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

    /** The bounds are equal for all pages of a range, and null for a whole table or index. */
    private Page page(String table, @Nullable String index, ReadOptions options, @Nullable Object bounds, Range range) {
        Slot slot = find(table);
        if (slot == null) {
            return range.read(tables.base, table, options.in(shared(options.snapshot())));
        }
        DraftRows rows = slot.rows();
        Frozen frozen = frozen(options.snapshot());
        boolean isInherited = index == null || slot.table().inherited().contains(index);
        if (frozen == null
                ? isInherited && rows.arePristine()
                : frozen.pristine().contains(table)) {
            return range.read(
                    tables.base, slot.table().origin(), options.in(null).withConsistent(true));
        } else if (rows.areNone()) {
            return NO_ROWS;
        }
        List<Object> identity = List.of(rows, Objects.requireNonNullElse(bounds, table));
        return locked(() -> {
            rows.retain(slot.table().definition().indexes());
            if (!loaded.remove(identity)) {
                if (bounds != null && isInherited) {
                    rows.load(all -> range.read(tables.base, slot.table().origin(), all), index != null);
                } else {
                    rows.loadAll();
                }
            }
            Optional.ofNullable(index).flatMap(slot.table().definition()::index).ifPresent(rows::provide);
            Page page = range.read(tables.scratch.store(), rows.table(), options.in(own(table, frozen)));
            if (page.lastKey() != null) {
                loaded.add(identity);
            }
            return page;
        });
    }
}
