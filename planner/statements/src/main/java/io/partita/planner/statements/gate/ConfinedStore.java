package io.partita.planner.statements.gate;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The store on which the gate settles tables. A client has written the steps in their schema records, and no policy binds the gate. So this
 * store changes only those tables, their companions, the sequences, the records of their parents, and the stamps of their children.
 */
final class ConfinedStore extends ForwardingStore {

    private final String prefix;
    private final Set<String> tables;
    private final Set<String> parents;
    private final GuardOwners owners;
    private final Map<String, Boolean> ofChildren = new ConcurrentHashMap<>();

    ConfinedStore(ItemStore store, String prefix, Set<String> tables, Set<String> parents) {
        super(store);
        this.prefix = prefix;
        this.tables = tables;
        this.parents = parents;
        this.owners = new GuardOwners(store);
    }

    /** The owner of a change may live in another process, so only its heartbeat shows whether it has died. */
    @Override
    public Capabilities capabilities() {
        return super.capabilities().synchronous();
    }

    private boolean isOwn(String name) {
        return tables.contains(GuardOwners.original(name));
    }

    private void require(String name) {
        if (!(GuardOwners.isGuardTable(name)
                ? owners.of(name).stream().map(TableDefinition::name).allMatch(this::isOwn)
                : isOwn(name))) {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "A write to " + String.join(", ", new TreeSet<>(tables)) + " does not change the table " + name);
        }
    }

    /** Deleting a parent removes its stamps, which lie among the guards of the child. */
    private boolean areGuardsOfChild(String name) {
        return ofChildren.computeIfAbsent(
                name,
                unknown -> GuardOwners.isGuardTable(name)
                        && owners.of(name).stream()
                                .anyMatch(child ->
                                        TableRules.of(child.schema()).all(TableConstraint.ForeignKey.class).stream()
                                                .anyMatch(key -> isOwn(GatedTables.prefix(child) + key.parent()))));
    }

    private void require(WriteRequest write) {
        if (!write.table().equals(prefix + SystemTable.SEQUENCES.tableName()) && !areGuardsOfChild(write.table())) {
            require(write.table());
        }
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        require(request);
        return super.write(request);
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return Pending.refused();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        writes.forEach(this::require);
        return super.writeEach(writes);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        request.writes().forEach(this::require);
        return super.batchWrite(request);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        request.writes().forEach(this::require);
        return super.transactWrite(request);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        request.writes().forEach(this::require);
        return super.commit(request);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        require(definition.name());
        return super.createTable(definition);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        if (update instanceof TableUpdate.WhileEmpty) {
            throw TableUpdate.WhileEmpty.unsupported();
        } else if (update instanceof TableUpdate.Alter alter) {
            owners.checkClaim(alter.table(), alter.schema());
            if (parents.contains(alter.table()) && alter.name().equals(alter.table())) {
                return super.updateTable(update);
            }
            require(alter.name());
        }
        require(update.table());
        return super.updateTable(update);
    }

    @Override
    public void deleteTable(String name) {
        require(name);
        super.deleteTable(name);
    }
}
