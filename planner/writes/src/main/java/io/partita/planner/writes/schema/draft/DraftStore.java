package io.partita.planner.writes.schema.draft;

import com.google.common.collect.Sets;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.region.Regions;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.schema.change.TableHolds;
import io.partita.planner.writes.schema.draft.DraftState.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store as one transaction sees it, with its own tables, views, types, sequences and rows laid over those of all clients. A query layer of its
 * own runs on it, so no definition knows of drafts. It does not extend a forwarding store, so that no call passes it by mistake.
 */
public final class DraftStore implements ItemStore {
    /** A first write of so many rows is worth asking whether their table is empty. */
    private static final int LOAD_ROWS = 100;

    private final ItemStore base;
    private final DraftTables tables;
    private final DraftReads reads;
    private final DefinitionEdits edits;

    /** A state to which the draft can return. */
    public static final class Mark {
        public static final Mark START = new Mark(DraftState.EMPTY, Set.of());

        final DraftState state;
        final Set<Fork> forks;

        Mark(DraftState state, Set<Fork> forks) {
            this.state = state;
            this.forks = forks;
        }
    }

    public DraftStore(ItemStore base, TableHolds holds) {
        this.base = base;
        this.tables = new DraftTables(base, holds);
        this.reads = new DraftReads(tables);
        this.edits = new DefinitionEdits(tables, reads);
    }

    /** The refusal of a statement that no draft can keep. */
    public static QueryException refusal(String change) {
        return DraftTables.refusal(change);
    }

    /** Names the statement whose time-outs and limits hold from now on. */
    public void serve(Execution statement) {
        tables.serve(statement);
    }

    /** The present and former names of the tables that it has created or held. The set is immutable. */
    public Set<String> owned() {
        DraftState state = tables.state();
        return Sets.union(state.tables().keySet(), state.taken());
    }

    /** Keeps the other writers from a table. */
    public void hold(String table) {
        if (!SystemTable.isShared(table)) {
            tables.locked(() -> tables.take(table));
        }
    }

    /** Until the mark is released, the next change of a table makes a new fork of it. */
    public Mark mark() {
        return tables.locked(tables::mark);
    }

    public void release(Mark mark) {
        tables.locked(() -> tables.release(mark));
    }

    public void restore(Mark mark) {
        tables.locked(() -> tables.restore(mark));
    }

    /** Returns as much of its catalog as another process needs to bind statements. */
    public AttributeValue outline() {
        return tables.state().outline();
    }

    /** Takes over the outline of another draft. The guards of each table count as its own. */
    public void imitate(StoredMap outline) {
        tables.imitate(DraftState.of(outline, table -> {
            TableRules.GuardTable guards = TableRules.of(table.schema()).guards();
            return Slot.created(table, Instant.ofEpochMilli(guards == null ? 0 : guards.owner()), null);
        }));
    }

    /** The writes of its views, types and sequences, each on the condition that no other client has changed the item. */
    public List<WriteRequest> definitionItems() {
        return edits.forCommit();
    }

    /** Returns what its commit does to tables, or null for nothing. Their holds are not renewed from now on. */
    public @Nullable Publication publication() {
        return tables.locked(tables::publication);
    }

    /** Waits until streams and histories have the rows of the committed draft. No other client waits for that. */
    public void finish(Execution execution) {
        tables.forks.end(execution);
    }

    @Override
    public GetResponse get(GetRequest request) {
        return reads.get(request);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return reads.batchGet(request);
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        request.reads().forEach(read -> hold(read.table()));
        return request.reads().stream().map(this::get).toList();
    }

    @Override
    public Page query(QueryRequest request) {
        return reads.query(request);
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return reads.search(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        return reads.scan(request);
    }

    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        return reads.open(request);
    }

    @Override
    public void release(Snapshot snapshot) {
        reads.release(snapshot);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return edits.takes(request)
                ? tables.locked(() -> edits.write(request))
                : tables.forks.ask(() -> base.write(onForks(List.of(request)).get(0)));
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        if (writes.stream().anyMatch(edits::takes)) {
            return ItemStore.super.writeEach(writes);
        }
        try {
            return base.writeEach(onForks(writes));
        } catch (StoreException failure) {
            return Collections.nCopies(writes.size(), new WriteOutcome.Failed(failure));
        }
    }

    /** Only the draft knows the versions of its schemas, so it checks them itself. */
    private List<WriteRequest> onForks(List<WriteRequest> writes) {
        Map<String, Optional<Slot>> slots = new HashMap<>();
        List<WriteRequest> sent = new ArrayList<>(writes.size());
        long bytes = 0;
        for (WriteRequest write : writes) {
            Slot slot = slots.computeIfAbsent(
                            write.table(),
                            table -> SystemTable.isShared(table)
                                    ? Optional.empty()
                                    : Optional.of(tables.locked(() -> forWriting(table, writes.size()))))
                    .orElse(null);
            long version = write.options().schemaVersion();
            if (slot != null && version != 0 && version != slot.schemaVersion()) {
                throw StoreException.schemaChanged(write.table());
            }
            bytes += slot == null ? 0 : write.writtenBytes();
            sent.add(
                    slot == null
                            ? write
                            : write.on(slot.stored(), write.options().withSchemaVersion(0)));
        }
        tables.spend(bytes);
        return sent;
    }

    private Slot forWriting(String table, int rows) {
        Slot slot = tables.forWriting(table);
        if (rows >= LOAD_ROWS && !slot.fork().isProbed) {
            tables.forks.detachIfEmpty(slot.fork());
        }
        return slot;
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        writeEach(request.writes()).forEach(WriteOutcome::response);
        return new BatchWriteResponse(List.of(), Consumed.NOTHING);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        if (request.writes().stream().noneMatch(edits::takes)) {
            return tables.forks.ask(() -> base.transactWrite(request.withWrites(onForks(request.writes()))));
        }
        Mark before = mark();
        try {
            List<WriteOutcome> outcomes = writeEach(request.writes());
            if (outcomes.stream().anyMatch(WriteOutcome.Failed.class::isInstance)) {
                restore(before);
                throw StoreException.cancelled(outcomes.stream()
                        .map(outcome -> outcome instanceof WriteOutcome.Failed failed
                                ? new StoreException.Reason(failed.failure())
                                : StoreException.Reason.NONE)
                        .toList());
            }
            return new TransactWriteResponse(
                    outcomes.stream().map(WriteOutcome::response).toList());
        } finally {
            release(before);
        }
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return request.writes().stream().anyMatch(edits::takes)
                ? transactWrite(request).consumed()
                : tables.forks.ask(() -> base.commit(request.withWrites(onForks(request.writes()))));
    }

    /** The draft holds whatever it writes, so each lock is free. */
    @Override
    public LockAnswer lock(LockRequest request) {
        return LockAnswer.of(request.locks().size(), LockAnswer.Obstacle.NONE);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        return tables.locked(() -> tables.create(definition));
    }

    @Override
    public TableDescription describeTable(String table) {
        return tables.locked(() -> tables.describe(table));
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return tables.locked(() -> tables.update(update));
    }

    @Override
    public void deleteTable(String table) {
        tables.locked(() -> {
            tables.drop(table);
            return table;
        });
    }

    @Override
    public List<String> listTables() {
        DraftState state = tables.state();
        return Stream.concat(
                        base.listTables().stream().filter(name -> !state.taken().contains(name)),
                        state.tables().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public CatalogWatch catalogWatch() {
        CatalogWatch shared = base.catalogWatch();
        return new CatalogWatch() {
            @Override
            public long version() {
                return shared.version() + tables.version();
            }

            @Override
            public Object stateOf(String table) {
                return tables.state().tables().containsKey(table)
                        ? tables.version()
                        : List.of(tables.version(), shared.stateOf(table));
            }

            @Override
            public boolean indexesAnswerForGuards() {
                return shared.indexesAnswerForGuards();
            }

            @Override
            public boolean isInProcess() {
                return shared.isInProcess();
            }

            @Override
            public @Nullable TableDefinition definitionOf(String table) {
                Slot slot = tables.state().tables().get(table);
                return slot == null ? shared.definitionOf(table) : slot.definition();
            }

            @Override
            public void awaitPublished() {
                shared.awaitPublished();
            }
        };
    }

    /** The name under which all clients know a table; empty for a new one. */
    private Optional<String> origin(String table) {
        Slot slot = tables.state().find(table);
        return Optional.ofNullable(slot == null ? table : slot.originName());
    }

    @Override
    public TimeToLive timeToLive(String table) {
        Slot slot = tables.state().find(table);
        String stored = slot == null ? table : slot.stored();
        return stored == null ? TimeToLive.NONE : base.timeToLive(stored);
    }

    @Override
    public List<String> attachments(String table) {
        return origin(table).map(base::attachments).orElse(List.of());
    }

    @Override
    public @Nullable TableStatistics statistics(StatisticsRequest request) {
        Slot slot = tables.state().find(request.table());
        return slot == null
                        || (request.table().equals(slot.originName())
                                && slot.definition()
                                        .columns()
                                        .equals(slot.origin().definition().columns()))
                ? base.statistics(request)
                : ItemStore.super.statistics(request);
    }

    @Override
    public CallerRights rights(@Nullable String table) {
        return base.rights(table);
    }

    @Override
    public DatabaseSettings databaseSettings(String tablePrefix) {
        return base.databaseSettings(tablePrefix);
    }

    @Override
    public List<Item> visibleViews(String table) {
        return base.visibleViews(table);
    }

    @Override
    public Streams streams() {
        return base.streams();
    }

    @Override
    public Backups backups() {
        return new DraftBackups(base.backups(), this::origin);
    }

    @Override
    public Capacity capacity() {
        return base.capacity();
    }

    @Override
    public Regions regions() {
        return base.regions();
    }

    @Override
    public Capabilities capabilities() {
        return base.capabilities();
    }

    @Override
    public void close() {
        try {
            CallLimit.none().apply(() -> {
                finish(Execution.of(SessionOptions.DEFAULT));
                return this;
            });
        } catch (StoreException | QueryException unreachable) {
            // The engine drops the draft when its lease has expired.
        }
    }

    @Override
    public ActivityReport activity(ActivityRequest request) {
        return base.activity(request);
    }
}
