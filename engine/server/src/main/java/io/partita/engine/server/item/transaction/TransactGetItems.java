package io.partita.engine.server.item.transaction;

import static io.partita.engine.server.item.request.ItemMembers.ATTRIBUTES_TO_GET;
import static io.partita.engine.server.item.request.ItemMembers.KEY;
import static io.partita.engine.server.item.request.ItemMembers.NAMES;
import static io.partita.engine.server.item.request.ItemMembers.PROJECTION;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_CONSUMED_CAPACITY;
import static io.partita.engine.server.item.request.ItemMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyPaths;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.item.request.Keys;
import io.partita.engine.server.item.single.GetItem;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.wire.EntriesShape.Entry;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.Violations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads up to 100 items, of any number of tables, as they were at one moment. */
public final class TransactGetItems implements Operation {
    private static final Member<Parameters> GET = Member.of(
                    "Get", Structure.of("Get", KEY, TransactMembers.TABLE_NAME, PROJECTION, NAMES))
            .notNull();

    private static final Member<List<Entry>> ITEMS =
            TransactMembers.bounded(TransactMembers.items(Structure.element("TransactGetItem", GET)));

    private static final Structure REQUEST = Structure.of("TransactGetItemsInput", ITEMS, RETURN_CONSUMED_CAPACITY);

    private final ItemStore store;
    private final AuthorizedTables tables;

    public TransactGetItems(ItemStore store, AuthorizedTables tables) {
        this.store = store;
        this.tables = tables;
    }

    @Override
    public String name() {
        return "TransactGetItems";
    }

    /** A read, as far as it can be understood without its table. */
    private record Wanted(
            Parameters request,
            Map<String, AttributeValue> key,
            Projection projection,
            ExpressionParameters expressions) {
        static Wanted of(Parameters request) {
            ExpressionParameters expressions =
                    ExpressionParameters.of(request, List.of(PROJECTION), List.of(ATTRIBUTES_TO_GET));
            Map<String, AttributeValue> key = request.require(KEY).checked();
            Projection projection = expressions.projection();
            expressions.finish();
            return new Wanted(request, key, projection, expressions);
        }
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = REQUEST.checked(call.readUnchecked(REQUEST));
        List<Wanted> wanted = gets(request).stream().map(Wanted::of).toList();
        List<TableDefinition> definitions = new ArrayList<>(wanted.size());
        for (Wanted each : wanted) {
            definitions.add(open(call, request, each));
        }
        List<GetRequest> reads = new ArrayList<>(wanted.size());
        DistinctItems distinct = new DistinctItems();
        for (int i = 0; i < wanted.size(); i++) {
            TableDefinition table = definitions.get(i);
            PrimaryKey key = Keys.judged(table.key(), wanted.get(i).key());
            KeyPaths.check(table, wanted.get(i).projection().paths());
            distinct.add(table.name(), key);
            reads.add(new GetRequest(table.name(), key, wanted.get(i).projection(), true));
        }
        return new TransactGetAnswer(request, definitions, read(new TransactGetRequest(reads)));
    }

    /** The requests for the items, of whose tables the names are checked. */
    private static List<Parameters> gets(Parameters request) {
        List<Entry> entries = request.require(ITEMS);
        List<Parameters> gets = new ArrayList<>(entries.size());
        Violations violations = new Violations(request);
        for (int i = 0; i < entries.size(); i++) {
            Parameters entry = entries.get(i).parameters();
            if (entry == null) {
                throw ServiceException.validation("TransactItems can't be null");
            }
            Parameters get = entry.require(GET).as(GetItem.REQUEST);
            TABLE_NAME.check(get.get(TABLE_NAME), GET.at(ITEMS.at(null).element(i)), violations);
            gets.add(get);
        }
        violations.raise();
        return gets;
    }

    private TableDefinition open(Call call, Parameters request, Wanted wanted) {
        return tables.openForPart(
                call,
                Action.GET_ITEM,
                wanted.request().require(TABLE_NAME),
                false,
                (definition, facts) -> facts.leadingKeys(definition, List.of(wanted.key()))
                        .attributes(wanted.expressions().attributes(wanted.key().keySet()))
                        .select(wanted.request())
                        .returnConsumedCapacity(request)
                        .enclosing(this));
    }

    private List<GetResponse> read(TransactGetRequest request) {
        List<GetResponse> responses = store.transactGet(request);
        long bytes = 0;
        for (GetResponse response : responses) {
            bytes += response.item() == null ? 0 : response.item().sizeBytes();
        }
        if (bytes > TransactWriteRequest.MAX_BYTES) {
            throw ServiceException.validation("Payload in response is too large.");
        }
        return responses;
    }
}
