package io.partita.engine.server.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.gate.Gate;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An engine as the operations of a server see it. A write with a schema version comes from a query layer, which has kept the rules of
 * that version. Any other write to a table with rules passes the {@link Gate}. Safe to share between threads.
 */
public final class GatedStore extends ReadThroughStore {

    private final ItemStore store;
    private final Gate gate;
    private final GuardOwners owners;

    private GatedStore(ItemStore store, Gate gate) {
        super(store);
        this.store = store;
        this.gate = gate;
        this.owners = new GuardOwners(store);
    }

    /** A store behind its gate. That of a cache node stays as it is, because the gate stands at its endpoint. */
    public static ItemStore of(ItemStore store, InstantSource clock) {
        Gate gate = store.capabilities().asynchronous() ? Gate.find(store, clock) : null;
        return gate == null ? store : new GatedStore(store, gate);
    }

    /** Does a step of {@link Gate#recover}. */
    public void recover() {
        gate.recover();
    }

    private static boolean isPlanned(WriteRequest write) {
        return write.options().schemaVersion() != 0;
    }

    /** The write as the engine takes it without the gate, or null if it needs the gate. */
    private @Nullable WriteRequest direct(WriteRequest write) {
        if (isPlanned(write) || write instanceof WriteRequest.Check) {
            return write;
        }
        TableDefinition table = store.knownDefinition(write.table());
        return table == null || GatedTables.hasRules(table) ? null : GatedTables.whileWithoutRules(table, write);
    }

    /** The same for several writes: null if one needs the gate. */
    private @Nullable List<WriteRequest> direct(List<WriteRequest> writes) {
        List<WriteRequest> all = new ArrayList<>(writes.size());
        for (WriteRequest write : writes) {
            WriteRequest direct = direct(write);
            if (direct == null) {
                return null;
            }
            all.add(direct);
        }
        return all;
    }

    /** A new record would take the table from an ALTER TABLE that is under way. */
    private boolean needsMark(WriteRequest write) {
        TableDefinition table =
                isPlanned(write) || ForkName.isFork(write.table()) ? null : store.knownDefinition(write.table());
        if (table == null || ForeignTimes.after(write, table) == ForeignTimes.of(table)) {
            return false;
        } else if (table.schema().admitsWrites()) {
            throw new StoreException(
                    ErrorCode.THROTTLED,
                    "ALTER TABLE is changing the table " + table.name()
                            + "; write a new spelling of times again when it has ended");
        }
        return !table.schema().isChanging();
    }

    private void markTimes(List<WriteRequest> writes) {
        for (WriteRequest write : writes) {
            if (needsMark(write)) {
                SchemaAttempts.repeat(() -> {
                    TableDescription table = store.describeTable(write.table());
                    return needsMark(write)
                            ? updateTable(new TableUpdate.Alter(
                                    table.name(),
                                    table.name(),
                                    ForeignTimes.after(write, table.definition())
                                            .markIn(table.definition().schema()),
                                    null,
                                    table.schemaStatus().version()))
                            : table;
                });
            }
        }
    }

    /** Whether the table of a write was altered on its way, and so may have rules by now. */
    private static boolean wasOvertaken(WriteRequest write, StoreException failure) {
        return !isPlanned(write) && failure.isSchemaChanged();
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        markTimes(List.of(request));
        WriteRequest direct = direct(request);
        if (direct != null) {
            try {
                return store.write(direct);
            } catch (StoreException failure) {
                if (!wasOvertaken(request, failure)) {
                    throw failure;
                }
            }
        }
        return gate.writeEach(List.of(request)).get(0).response();
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        WriteRequest direct = direct(request);
        if (direct == null || needsMark(request)) {
            return Pending.refused();
        }
        Pending<WriteResponse> answer = store.begin(direct);
        return direct.options().schemaVersion() == request.options().schemaVersion()
                ? answer
                : answer.recover(failure -> (failure.isSchemaChanged()
                                ? Pending.<WriteResponse>refused()
                                : Pending.<WriteResponse>failed(failure))
                        .get());
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        markTimes(writes);
        List<WriteRequest> direct = direct(writes);
        if (direct == null) {
            return gate.writeEach(writes);
        }
        List<WriteOutcome> outcomes = new ArrayList<>(store.writeEach(direct));
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof WriteOutcome.Failed failed
                    && wasOvertaken(writes.get(i), failed.failure())) {
                outcomes.set(i, gate.writeEach(List.of(writes.get(i))).get(0));
            }
        }
        return outcomes;
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        markTimes(request.writes());
        return direct(request.writes()) != null
                ? store.batchWrite(request)
                : BatchWriteResponse.of(request, gate.writeEach(request.writes()));
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        markTimes(request.writes());
        return needsGate(request) ? gate.transactWrite(request) : store.transactWrite(request);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        if (request.publication() != null) {
            Consumed consumed = store.commit(request);
            catalogWatch().publish();
            return consumed;
        }
        return needsGate(request) ? gate.transactWrite(request).consumed() : store.commit(request);
    }

    /** The client may send its next request to another node, which must not use the former definition of a fork. */
    @Override
    public DraftAnswer draft(DraftRequest request) {
        DraftAnswer answer = store.draft(request);
        if (answer.isDone() && request.step() == DraftRequest.Step.MERGE) {
            catalogWatch().publish();
        }
        return answer;
    }

    /** The guards and locks of a planned transaction have no versions of their own. */
    private boolean needsGate(TransactWriteRequest request) {
        return request.writes().stream().noneMatch(GatedStore::isPlanned)
                && !request.writes().equals(direct(request.writes()));
    }

    @Override
    public Children children(ChildrenRequest request) {
        return gate.children(request);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        owners.checkClaim(definition.name(), definition.schema());
        return store.createTable(definition);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        update.alters().forEach(alter -> owners.checkClaim(alter.table(), alter.schema()));
        TableDescription changed = store.updateTable(update);
        catalogWatch().publish();
        return changed;
    }

    @Override
    public void deleteTable(String table) {
        store.deleteTable(table);
        catalogWatch().publish();
    }
}
