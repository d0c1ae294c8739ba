package io.partita.engine.server.item.extension;

import static io.partita.engine.server.item.request.ItemMembers.CONSISTENT;
import static io.partita.engine.server.item.request.ItemMembers.INDEX_NAME;
import static io.partita.engine.server.item.request.ItemMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.item.page.QueryOperation;
import io.partita.engine.server.item.page.ScanOperation;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * Says how many items a table or index has, if the store keeps an exact count. The protocol does not know it; it answers as
 * DescribeTable does, with the ItemCount alone, or without one.
 */
public final class CountItems implements Operation {
    private static final Structure REQUEST = Structure.of("CountItemsInput", INDEX_NAME, TABLE_NAME, CONSISTENT);

    private final ItemStore store;
    private final AuthorizedTables tables;
    private final ScanOperation scan;

    public CountItems(ItemStore store, AuthorizedTables tables) {
        this.store = store;
        this.tables = tables;
        this.scan = new ScanOperation(store, tables, ScanOperation.Form.OWN);
    }

    @Override
    public String name() {
        return "CountItems";
    }

    @Override
    public boolean readsSnapshots() {
        return true;
    }

    /** Whoever may scan the table may do this. */
    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String index = request.get(INDEX_NAME);
        TableDefinition table =
                tables.open(call, scan, request.require(TABLE_NAME), index, (definition, facts) -> facts.selectCount());
        QueryOperation.schema(table, index);
        Snapshot snapshot = call.snapshot();
        OptionalLong count = snapshot == null
                ? store.count(table.name(), index, request.get(CONSISTENT, false))
                : store.count(table.name(), index, snapshot);
        return json -> {
            json.writeStartObject();
            json.writeObjectFieldStart("Table");
            if (count.isPresent()) {
                json.writeNumberField("ItemCount", count.getAsLong());
            }
            json.writeEndObject();
            json.writeEndObject();
        };
    }
}
