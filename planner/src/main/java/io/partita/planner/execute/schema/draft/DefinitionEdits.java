package io.partita.planner.execute.schema.draft;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.MergedWrite;
import io.partita.planner.execute.write.transaction.WriteEvaluation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Keeps the writes of views, types and sequences in the state of a draft, until its commit sends them. For one thread at a time. */
record DefinitionEdits(DraftTables tables, DraftReads reads) {

    /** Whether a write waits here. Samples, and the next number of a sequence that all clients see, belong to no transaction. */
    boolean takes(WriteRequest write) {
        return SystemTable.isShared(write.table())
                && SystemTable.holdsDefinitions(write.table())
                && !(write instanceof WriteRequest.UpdateItem update
                        && update.update().actions().stream().allMatch(Update.Add.class::isInstance)
                        && !tables.state().items().containsKey(new ItemId(write.table(), update.key())));
    }

    WriteResponse write(WriteRequest write) {
        TableDefinition table = SystemTable.named(write.table()).definition();
        WriteEvaluation evaluation = new WriteEvaluation(table, write);
        ItemId id = ItemId.of(table.key(), write);
        Item found = reads.get(new GetRequest(id.table(), id.key(), Projection.ALL, true))
                .item();
        if (!evaluation.isConditionTrue(found)) {
            throw StoreException.conditionFailed(write.options().returnItemOnFailure() ? found : null);
        }
        Item result = evaluation.after(found);
        tables.set(tables.state().with(id, found, result), SystemTable.extendsCatalog(id.table()));
        return new WriteResponse(evaluation.returned(found, result), Consumed.NOTHING);
    }

    /** The writes for the commit, each on the condition that no other client has changed the item. */
    List<WriteRequest> forCommit() {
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
}
