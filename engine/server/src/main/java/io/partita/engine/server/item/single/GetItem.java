package io.partita.engine.server.item.single;

import static io.partita.engine.server.item.request.ItemMembers.ATTRIBUTES_TO_GET;
import static io.partita.engine.server.item.request.ItemMembers.CONSISTENT;
import static io.partita.engine.server.item.request.ItemMembers.KEY;
import static io.partita.engine.server.item.request.ItemMembers.NAMES;
import static io.partita.engine.server.item.request.ItemMembers.PROJECTION;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_CONSUMED_CAPACITY;
import static io.partita.engine.server.item.request.ItemMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyPaths;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.item.request.Keys;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Reads one item. */
public final class GetItem implements Operation {
    public static final Structure REQUEST = Structure.of(
            "GetItemInput",
            RETURN_CONSUMED_CAPACITY,
            ATTRIBUTES_TO_GET,
            TABLE_NAME,
            KEY,
            CONSISTENT,
            PROJECTION,
            NAMES);

    private final ItemStore store;
    private final AuthorizedTables tables;
    private final boolean asynchronous;

    public GetItem(ItemStore store, AuthorizedTables tables) {
        this.store = store;
        this.tables = tables;
        this.asynchronous = store.capabilities().asynchronous();
    }

    @Override
    public String name() {
        return "GetItem";
    }

    @Override
    public boolean readsSnapshots() {
        return true;
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Checked checked = check(call);
        return checked.answer(store.get(checked.get()));
    }

    @Override
    public boolean isAsynchronous() {
        return asynchronous;
    }

    @Override
    public Pending<Answer> begin(Call call) throws IOException {
        Checked checked = check(call);
        return store.begin(checked.get()).map(checked::answer);
    }

    /** A request that has been checked, and what it asks of the store. */
    private record Checked(Parameters request, TableDefinition table, GetRequest get) {
        Answer answer(GetResponse response) {
            return new GetAnswer(request, table, response);
        }
    }

    private Checked check(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        ExpressionParameters expressions =
                ExpressionParameters.of(request, List.of(PROJECTION), List.of(ATTRIBUTES_TO_GET));
        Map<String, AttributeValue> key = request.require(KEY).checked();
        Projection projection = expressions.projection();
        expressions.finish();
        TableDefinition table = tables.open(
                call,
                this,
                request.require(TABLE_NAME),
                null,
                (definition, facts) -> facts.leadingKeys(definition, List.of(key))
                        .attributes(expressions.attributes(key.keySet()))
                        .select(request)
                        .returnConsumedCapacity(request));
        KeyPaths.check(table, projection.paths());
        return new Checked(
                request,
                table,
                new GetRequest(
                        table.name(),
                        Keys.of(table.key(), key),
                        projection,
                        request.get(CONSISTENT, false),
                        call.snapshot()));
    }
}
