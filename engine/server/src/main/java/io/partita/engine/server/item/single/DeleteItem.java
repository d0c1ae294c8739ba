package io.partita.engine.server.item.single;

import static io.partita.engine.server.item.request.ItemMembers.CONDITION;
import static io.partita.engine.server.item.request.ItemMembers.CONDITIONAL_OPERATOR;
import static io.partita.engine.server.item.request.ItemMembers.EXPECTED;
import static io.partita.engine.server.item.request.ItemMembers.KEY;
import static io.partita.engine.server.item.request.ItemMembers.NAMES;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_COLLECTION_METRICS;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_CONSUMED_CAPACITY;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_ON_FAILURE;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_VALUES;
import static io.partita.engine.server.item.request.ItemMembers.TABLE_NAME;
import static io.partita.engine.server.item.request.ItemMembers.VALUES;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.item.request.Keys;
import io.partita.engine.server.item.request.Writes;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Removes one item, if it is there. */
public final class DeleteItem extends ItemWrite {
    public static final Structure REQUEST = Structure.of(
            "DeleteItemInput",
            RETURN_CONSUMED_CAPACITY,
            TABLE_NAME,
            RETURN_COLLECTION_METRICS,
            RETURN_VALUES,
            KEY,
            CONDITIONAL_OPERATOR,
            EXPECTED,
            RETURN_ON_FAILURE,
            CONDITION,
            VALUES,
            NAMES);

    private final AuthorizedTables tables;

    public DeleteItem(ItemStore store, AuthorizedTables tables) {
        super(store);
        this.tables = tables;
    }

    @Override
    public String name() {
        return "DeleteItem";
    }

    @Override
    public Checked check(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        ExpressionParameters expressions =
                ExpressionParameters.of(request, List.of(CONDITION), List.of(EXPECTED, CONDITIONAL_OPERATOR));
        Map<String, AttributeValue> key = request.require(KEY).checked();
        Writes.checkOldValues(request);
        Condition condition = expressions.condition();
        expressions.finish();
        TableDefinition table = tables.openForWrite(call, this, request, Writes.facts(request, expressions, key));
        return new Checked(
                request,
                table,
                key,
                new WriteRequest.Delete(table.name(), Keys.of(table.key(), key), Writes.options(request, condition)));
    }
}
