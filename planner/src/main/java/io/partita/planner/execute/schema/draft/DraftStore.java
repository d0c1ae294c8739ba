package io.partita.planner.execute.schema.draft;

import com.google.common.collect.Sets;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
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
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.execute.access.RowLog;
import io.partita.planner.execute.schema.change.DraftCommit;
import io.partita.planner.execute.schema.change.DraftedTable;
import io.partita.planner.execute.schema.change.TableHolds;
import io.partita.planner.execute.schema.draft.DraftState.Slot;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.MergedWrite;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store as one transaction sees it, with its own tables, views, types, sequences and rows laid over those of all clients. A query layer of its
 * own runs on it, so no definition knows of drafts. It does not extend a forwarding store, so that no call passes it by mistake.
 */
public final class DraftStore implements ItemStore, DraftCommit.Content {

    private final ItemStore base;
    private final DraftTables tables;
    private final DraftReads reads;
    private final UndoLog undo;
    private volatile boolean isRehearsing;

    /** A state to which the draft can return. */
    public static final class Mark {

        public static final Mark START = new Mark(DraftState.EMPTY, 0);

        private final DraftState state;
        private final int writes;

        private Mark(DraftState state, int writes) {
            this.state = state;
            this.writes = writes;
        }
    }

    public DraftStore(ItemStore base, TableHolds holds, InstantSource clock) {
        this.base = base;
        this.tables = new DraftTables(base, holds, clock);
        this.reads = new DraftReads(tables);
        this.undo = new UndoLog(tables.scratch);
    }

    /** The refusal of a statement that no draft can keep. */
    public static QueryException refusal(String change) {
        return DraftTables.refusal(change);
    }

    /**
     * Names the statement whose time-outs and limits hold from now on.
     *
     * @param writesWhileReading whether it writes rows into this store before it has read all that it needs
     */
    public void serve(Execution statement, boolean writesWhileReading) {
        tables.serve(statement);
        reads.setWriting(writesWhileReading);
    }

    /** While this is set, numbers come from its own copies of the sequences. */
    public void setRehearsing(boolean rehearsing) {
        isRehearsing = rehearsing;
    }

    /** The present and former names of the tables that it has created or held. The set is immutable. */
    public Set<String> owned() {
        DraftState state = tables.state();
        return Sets.union(state.tables().keySet(), state.taken());
    }

    /** Keeps the other writers from a table. */
    public void hold(String table) {
        if (!DraftTables.isShared(table)) {
            reads.locked(() -> tables.take(table));
        }
    }

    public Mark mark() {
        return new Mark(tables.state(), undo.size());
    }

    public void restore(Mark mark) {
        reads.locked(() -> {
            undo.undoAfter(mark.writes);
            tables.set(mark.state, true);
            return mark;
        });
    }

    /** Returns as much of its catalog as another process needs to bind statements. */
    public AttributeValue outline() {
        return tables.state().outline();
    }

    /** Takes over the outline of another draft. The guards of each table count as its own. */
    public void imitate(StoredMap outline) {
        tables.imitate(DraftState.of(outline, table -> {
            TableRules.GuardTable guards = TableRules.of(table.schema()).guards();
            return tables.empty(table, Instant.ofEpochMilli(guards == null ? 0 : guards.owner()));
        }));
    }

    /** The writes of its views, types and sequences, each on the condition that no other client has changed the item. */
    public List<WriteRequest> definitionItems() {
        List<WriteRequest> writes = new ArrayList<>();
        tables.state().items().forEach((id, edit) -> {
            WriteOptions asRead = WriteOptions.onlyIf(MergedWrite.asRead(
                    SystemTable.named(id.table()).definition().key(),
                    edit.before(),
                    Objects.requireNonNullElse(edit.before(), Item.EMPTY)
                            .attributes()
                            .keySet()));
            if (!Objects.equals(edit.before(), edit.after())) {
                writes.add(
                        edit.after() == null
                                ? new WriteRequest.Delete(id.table(), id.key(), asRead)
                                : new WriteRequest.Put(id.table(), edit.after(), asRead));
            }
        });
        return writes;
    }

    @Override
    public List<DraftedTable> tables() {
        return tables.state().tables().values().stream().map(Slot::table).toList();
    }

    @Override
    public List<String> dropped() {
        return List.copyOf(tables.state()
                .taken()
                .minusAll(tables().stream()
                        .map(DraftedTable::origin)
                        .filter(Objects::nonNull)
                        .toList()));
    }

    @Override
    public void drainRows(Consumer<List<RowLog.Image>> action) {
        tables.state().tables().forEach((name, slot) -> drain(name, slot, action));
        close();
    }

    /** A scan costs a fraction of the lookups, but loses the order of the writes, which a stream shows. */
    private void drain(String name, Slot slot, Consumer<List<RowLog.Image>> action) {
        DraftRows rows = slot.rows();
        if (!slot.table().definition().settings().stream().isOn() && rows.areBulkOfPuts()) {
            rows.scan(items -> action.accept(items.stream()
                    .map(item -> new RowLog.Image(name, item, true))
                    .toList()));
            return;
        }
        undo.forEachKeys(rows, keys -> {
            Map<PrimaryKey, Item> found = reads.locked(() -> rows.get(keys));
            action.accept(keys.stream()
                    .map(key -> RowLog.Image.of(name, rows.key(), key, found.get(key)))
                    .toList());
        });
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
        if (isRehearsing
                && request instanceof WriteRequest.UpdateItem drawing
                && drawing.table().equals(SystemTable.SEQUENCES.tableName())
                && DraftWrites.bypasses(request, tables.state())) {
            copySequence(drawing);
        }
        return DraftWrites.bypasses(request, tables.state())
                ? base.write(request)
                : writeEach(List.of(request)).get(0).response();
    }

    /** It reads the sequence by drawing no numbers, because the user may have no other right on it. */
    private void copySequence(WriteRequest.UpdateItem drawing) {
        Update none = new Update(drawing.update().actions().stream()
                .<Update.Action>map(action -> new Update.Add(action.path(), AttributeValue.of(0)))
                .toList());
        Item sequence = base.write(new WriteRequest.UpdateItem(drawing.table(), drawing.key(), none, drawing.options()))
                .attributes();
        reads.locked(() -> {
            tables.set(tables.state().with(new ItemId(drawing.table(), drawing.key()), sequence, sequence), false);
            return drawing;
        });
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        if (writes.stream().allMatch(write -> DraftWrites.bypasses(write, tables.state()))) {
            return base.writeEach(writes);
        }
        try {
            return send(writes, false);
        } catch (StoreException failure) {
            return Collections.nCopies(writes.size(), new WriteOutcome.Failed(failure));
        }
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        writeEach(request.writes()).forEach(WriteOutcome::response);
        return new BatchWriteResponse(List.of(), Consumed.NOTHING);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return new TransactWriteResponse(send(request.writes(), true).stream()
                .map(WriteOutcome::response)
                .toList());
    }

    private List<WriteOutcome> send(List<WriteRequest> requests, boolean isAtomic) {
        return reads.locked(() -> {
            DraftWrites writes = new DraftWrites(tables, reads);
            List<WriteOutcome> outcomes = writes.evaluate(requests);
            if (isAtomic && outcomes.stream().anyMatch(WriteOutcome.Failed.class::isInstance)) {
                throw StoreException.cancelled(outcomes.stream()
                        .map(outcome -> outcome instanceof WriteOutcome.Failed failed
                                ? new StoreException.Reason(failed.failure())
                                : StoreException.Reason.NONE)
                        .toList());
            }
            writes.keep(undo);
            return outcomes;
        });
    }

    /** The draft holds whatever it writes, so each lock is free. */
    @Override
    public LockAnswer lock(LockRequest request) {
        return LockAnswer.of(request.locks().size(), LockAnswer.Obstacle.NONE);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        return reads.locked(() -> tables.create(definition));
    }

    @Override
    public TableDescription describeTable(String table) {
        return reads.locked(() -> tables.describe(table));
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        return reads.locked(() -> tables.update(update));
    }

    @Override
    public void deleteTable(String table) {
        reads.locked(() -> {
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
            public boolean isInProcess() {
                return shared.isInProcess();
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
        return Optional.ofNullable(slot == null ? table : slot.table().origin());
    }

    @Override
    public TimeToLive timeToLive(String table) {
        return origin(table)
                .map(base::timeToLive)
                .orElseGet(() -> tables.state().find(table).expiry());
    }

    @Override
    public List<String> attachments(String table) {
        return origin(table).map(base::attachments).orElse(List.of());
    }

    @Override
    public @Nullable TableStatistics statistics(StatisticsRequest request) {
        Slot slot = tables.state().find(request.table());
        return slot == null
                        || (request.table().equals(slot.table().source())
                                && slot.table().conversion().equals(Conversion.NONE))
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
        tables.scratch.close();
    }

    @Override
    public ActivityReport activity(ActivityRequest request) {
        return base.activity(request);
    }
}
