package io.partita.engine.server.item.page;

import static io.partita.engine.server.item.request.ItemMembers.ATTRIBUTES_TO_GET;
import static io.partita.engine.server.item.request.ItemMembers.CONDITIONAL_OPERATOR;
import static io.partita.engine.server.item.request.ItemMembers.CONSISTENT;
import static io.partita.engine.server.item.request.ItemMembers.FILTER;
import static io.partita.engine.server.item.request.ItemMembers.FORWARD;
import static io.partita.engine.server.item.request.ItemMembers.INDEX_NAME;
import static io.partita.engine.server.item.request.ItemMembers.KEY_CONDITION;
import static io.partita.engine.server.item.request.ItemMembers.KEY_CONDITIONS;
import static io.partita.engine.server.item.request.ItemMembers.NAMES;
import static io.partita.engine.server.item.request.ItemMembers.PROJECTION;
import static io.partita.engine.server.item.request.ItemMembers.QUERY_FILTER;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_CONSUMED_CAPACITY;
import static io.partita.engine.server.item.request.ItemMembers.SELECT;
import static io.partita.engine.server.item.request.ItemMembers.START_KEY;
import static io.partita.engine.server.item.request.ItemMembers.TABLE_NAME;
import static io.partita.engine.server.item.request.ItemMembers.VALUES;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyPaths;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.expression.KeyTerms;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads one page of an item collection. */
public final class QueryOperation implements Operation {
    private static final Member<Long> LIMIT = Member.of("Limit", Shapes.INTEGER).first(Constraint.atLeast(1));
    public static final Structure REQUEST = Structure.of(
            "QueryInput",
            SELECT,
            INDEX_NAME,
            RETURN_CONSUMED_CAPACITY,
            QUERY_FILTER,
            TABLE_NAME,
            CONDITIONAL_OPERATOR,
            ATTRIBUTES_TO_GET,
            LIMIT,
            KEY_CONDITIONS,
            START_KEY,
            CONSISTENT,
            FORWARD,
            KEY_CONDITION,
            FILTER,
            PROJECTION,
            VALUES,
            NAMES);

    private final ItemStore store;
    private final AuthorizedTables tables;
    private final boolean consistentIndexes;

    /** @param consistentIndexes whether ConsistentRead is allowed on a global index, which is Partita's extension */
    public QueryOperation(ItemStore store, AuthorizedTables tables, boolean consistentIndexes) {
        this.consistentIndexes = consistentIndexes;
        this.store = store;
        this.tables = tables;
    }

    @Override
    public String name() {
        return "Query";
    }

    @Override
    public boolean readsSnapshots() {
        return true;
    }

    @Override
    public Answer answer(Call call) throws IOException {
        CheckedPage<QueryRequest> page = check(call);
        return page.answer(
                store.query(page.read().withOptions(page.read().options().reducedBy(call.reduction()))));
    }

    /** Checks a request, and asks the caller's policy about it. */
    public CheckedPage<QueryRequest> check(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        ExpressionParameters expressions = ExpressionParameters.of(
                request,
                List.of(PROJECTION, FILTER, KEY_CONDITION),
                List.of(ATTRIBUTES_TO_GET, QUERY_FILTER, CONDITIONAL_OPERATOR, KEY_CONDITIONS));
        Condition olderFilter = expressions.older().filter(QUERY_FILTER);
        Projection olderProjection = expressions.older().projection();
        Item startKey = StartKeys.of(request);
        KeyTerms key = expressions.keyCondition();
        Condition filter = expressions.filter(olderFilter);
        Projection projection = expressions.projection(olderProjection);
        expressions.finish();
        Selection selection = Selection.of(request, projection, text -> "1 validation error detected: " + text);
        String index = request.get(INDEX_NAME);
        TableDefinition table = tables.open(
                call,
                this,
                request.require(TABLE_NAME),
                index,
                (definition, facts) -> facts.leadingKeys(partitionKey(definition, index), List.of(key.equalities()))
                        .attributes(expressions.attributes(Set.of()))
                        .select(request)
                        .returnValues(request)
                        .returnConsumedCapacity(request));
        SearchValidation.checkIsNoVectorIndex(table, index, "Query");
        KeySchema schema = schema(table, index);
        if (!consistentIndexes) {
            Selection.refuseConsistentIndex(request, table);
        }
        StartKeys.check(StartKeys.ofToday(startKey, call), table, schema);
        KeyCondition condition = key.of(schema);
        checkFilter(request, schema);
        KeyPaths.check(table, projection, filter);

        ReadOptions options = selection
                .options(request, request.get(LIMIT, 0L), filter, startKey)
                .in(call.snapshot());
        QueryRequest query = new QueryRequest(table.name(), index, condition, request.get(FORWARD, true), options);
        return new CheckedPage<>(request, table, query, PageAnswer.Items.of(selection, call));
    }

    /** Null if it is not there. */
    private static @Nullable String partitionKey(@Nullable TableDefinition table, @Nullable String index) {
        if (table == null || index == null) {
            return table == null ? null : table.key().partition().name();
        }
        return table.index(index).map(each -> each.key().partition().name()).orElse(null);
    }

    public static KeySchema schema(TableDefinition table, @Nullable String index) {
        if (index == null) {
            return table.key();
        }
        Optional<IndexDefinition> definition = table.index(index);
        if (definition.isEmpty()) {
            throw ServiceException.validation("The table does not have the specified index: " + index);
        }
        return definition.get().key();
    }

    /** The store says it too, in the words for an expression. */
    private static void checkFilter(Parameters request, KeySchema schema) {
        for (String attribute : request.get(QUERY_FILTER, Map.of()).keySet()) {
            if (schema.contains(attribute)) {
                throw ServiceException.validation("QueryFilter can only contain non-primary key attributes: Primary key"
                        + " attribute: " + attribute);
            }
        }
    }
}
