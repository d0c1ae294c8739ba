package io.partita.planner.writes.schema.draft;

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
import io.partita.planner.catalog.Sequences;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.MergedWrite;
import io.partita.planner.writes.transaction.item.WriteEvaluation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps the writes of views, types and sequences in the state of a draft, until its commit sends them. For one thread at a time. */
record DefinitionEdits(DraftTables tables, DraftReads reads) {

    /** Whether a write waits here. Samples, and the next number of a sequence that all clients see, belong to no transaction. */
    boolean takes(WriteRequest write) {
        return SystemTable.isShared(write.table())
                && SystemTable.holdsDefinitions(write.table())
                && !(write instanceof WriteRequest.UpdateItem update
                        && Sequences.movesOnly(update.update())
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
        tables.set(
                tables.state().with(id, found, result, drawn(write, found, result)),
                SystemTable.extendsCatalog(id.table()));
        return new WriteResponse(evaluation.returned(found, result), Consumed.NOTHING);
    }

    /** The first number that a write takes from a sequence, or null. */
    private static @Nullable Long drawn(WriteRequest write, @Nullable Item found, @Nullable Item result) {
        if (!(write instanceof WriteRequest.UpdateItem update)
                || !(update.update().actions().get(0) instanceof Update.Add)
                || Objects.equals(found, result)) {
            return null;
        }
        return Sequences.sequence(found).next();
    }

    private @Nullable WriteRequest ofAlteredSequence(ItemId id, DraftState.Edit edit) {
        if (!id.table().equals(SystemTable.SEQUENCES.tableName())
                || edit.before() == null
                || edit.after() == null
                || edit.before().equals(edit.after())) {
            return null;
        }
        Item now = tables.base
                .get(new GetRequest(id.table(), id.key(), Projection.ALL, true))
                .item();
        return now == null
                ? null
                : new AlteredSequence(
                                Sequences.sequence(edit.before()), Sequences.sequence(edit.after()), edit.firstDrawn())
                        .over(Sequences.sequence(now));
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
            WriteRequest ofSequence = ofAlteredSequence(id, edit);
            if (ofSequence != null) {
                writes.add(ofSequence);
            } else if (!Objects.equals(edit.before(), edit.after())) {
                writes.add(
                        edit.after() == null
                                ? new WriteRequest.Delete(id.table(), id.key(), asRead)
                                : new WriteRequest.Put(id.table(), edit.after(), asRead));
            }
        });
        return writes;
    }
}
