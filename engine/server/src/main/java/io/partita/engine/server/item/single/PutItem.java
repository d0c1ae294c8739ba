package io.partita.engine.server.item.single;

import static io.partita.engine.server.item.request.ItemMembers.CONDITION;
import static io.partita.engine.server.item.request.ItemMembers.CONDITIONAL_OPERATOR;
import static io.partita.engine.server.item.request.ItemMembers.EXPECTED;
import static io.partita.engine.server.item.request.ItemMembers.ITEM;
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
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.item.request.Writes;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Creates or replaces one item. */
public final class PutItem extends ItemWrite {
    public static final Structure REQUEST = Structure.of(
            "PutItemInput",
            RETURN_CONSUMED_CAPACITY,
            TABLE_NAME,
            ITEM,
            CONDITIONAL_OPERATOR,
            EXPECTED,
            RETURN_VALUES,
            RETURN_COLLECTION_METRICS,
            RETURN_ON_FAILURE,
            CONDITION,
            VALUES,
            NAMES);

    private final AuthorizedTables tables;

    public PutItem(ItemStore store, AuthorizedTables tables) {
        super(store);
        this.tables = tables;
    }

    @Override
    public String name() {
        return "PutItem";
    }

    @Override
    public Checked check(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        ExpressionParameters expressions =
                ExpressionParameters.of(request, List.of(CONDITION), List.of(EXPECTED, CONDITIONAL_OPERATOR));
        Map<String, AttributeValue> attributes = request.require(ITEM).checked();
        Writes.checkOldValues(request);
        Item item = Writes.checkedSize(Item.of(attributes));
        Condition condition = expressions.condition();
        expressions.finish();
        TableDefinition table =
                tables.openForWrite(call, this, request, Writes.facts(request, expressions, attributes));
        return new Checked(
                request,
                table,
                attributes,
                new WriteRequest.Put(table.name(), item, Writes.options(request, condition)));
    }
}
