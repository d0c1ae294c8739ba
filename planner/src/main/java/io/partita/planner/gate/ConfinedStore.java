package io.partita.planner.gate;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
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
import java.util.List;
import java.util.Set;

/**
 * The store on which the gate settles a table. A client has written the steps in its schema record, and no policy binds the gate. So this
 * store changes only that table, its companions, the sequences, and the records of its parents.
 */
final class ConfinedStore extends ForwardingStore {

    private final String prefix;
    private final String table;
    private final Set<String> parents;
    private final GuardOwners owners;

    ConfinedStore(ItemStore store, String prefix, String table, Set<String> parents) {
        super(store);
        this.prefix = prefix;
        this.table = prefix + table;
        this.parents = parents;
        this.owners = new GuardOwners(store);
    }

    /** The owner of a change may live in another process, so only its heartbeat shows whether it has died. */
    @Override
    public Capabilities capabilities() {
        return super.capabilities().synchronous();
    }

    private boolean isOwn(String name) {
        return GuardOwners.original(name).equals(table);
    }

    private void require(String name) {
        if (!(GuardOwners.isGuardTable(name)
                ? owners.of(name).stream().map(TableDefinition::name).allMatch(this::isOwn)
                : isOwn(name))) {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED, "A write to " + table + " does not change the table " + name);
        }
    }

    private void require(WriteRequest write) {
        if (!write.table().equals(prefix + SystemTable.SEQUENCES.tableName())) {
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
        if (update instanceof TableUpdate.Alter alter) {
            owners.checkClaim(alter.table(), alter.schema().rules());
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
