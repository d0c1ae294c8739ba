package io.partita.engine.server.table;

import static io.partita.engine.server.table.TableMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/** Makes a mirror an ordinary table. The protocol does not know it; it answers as DescribeTable does. */
record DetachMirror(
        ItemStore store, TableStates states, DescriptionWriter writer, Resources resources, boolean isForced)
        implements Operation {

    private static final Structure REQUEST = Structure.of("DetachMirrorInput", TABLE_NAME);

    @Override
    public String name() {
        return isForced ? "ForceDetachMirror" : "DetachMirror";
    }

    /** A caller who may drop the table and create it again may do this. */
    @Override
    public Answer answer(Call call) throws IOException {
        String table = call.read(REQUEST).require(TABLE_NAME);
        call.permission().require("DeleteTable", resources.table(table));
        call.permission().require("CreateTable", resources.table(table));
        return writer.answer(
                "Table", states.update(table, () -> store.updateTable(new TableUpdate.DetachMirror(table, isForced))));
    }
}
