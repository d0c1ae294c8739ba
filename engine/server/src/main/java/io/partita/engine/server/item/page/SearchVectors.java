package io.partita.engine.server.item.page;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.api.validation.VectorValidation;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.wire.Attribute;
import io.partita.engine.server.wire.AttributeShape;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;

/** Finds the items of a vector index that are nearest to a vector. */
public final class SearchVectors implements Operation {

    private static final Member<String> INDEX = ItemMembers.INDEX_NAME.notNull();
    private static final Member<List<Attribute>> VECTOR = Member.of(
                    "SearchVector", ListShape.of(AttributeShape.ELEMENT))
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(VectorValidation.MAX_DIMENSIONS));
    private static final Member<Long> TOP_K =
            Member.of("TopK", Shapes.INTEGER).notNull().with(Constraint.atLeast(1));
    private static final Member<String> CONDITION = Member.of("SearchConditionExpression", Shapes.TEXT);
    private static final Structure REQUEST = Structure.of(
            "SearchVectorsInput",
            ItemMembers.TABLE_NAME,
            INDEX,
            VECTOR,
            TOP_K,
            CONDITION,
            ItemMembers.PROJECTION,
            ItemMembers.NAMES,
            ItemMembers.VALUES,
            ItemMembers.RETURN_CONSUMED_CAPACITY);

    private final ItemStore store;
    private final AuthorizedTables tables;

    public SearchVectors(ItemStore store, AuthorizedTables tables) {
        this.store = store;
        this.tables = tables;
    }

    @Override
    public String name() {
        return "SearchVectors";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        ExpressionParameters expressions =
                ExpressionParameters.of(request, List.of(ItemMembers.PROJECTION, CONDITION), List.of());
        Condition condition = expressions.condition(CONDITION);
        Projection projection = expressions.projection(Projection.ALL);
        expressions.finish();
        float[] vector = Vectors.floats(AttributeValue.of(
                request.require(VECTOR).stream().map(Attribute::checked).toList()));
        if (vector == null) {
            throw SearchValidation.invalidVector();
        }
        String index = request.require(INDEX);
        TableDefinition table = tables.open(
                call,
                this,
                request.require(ItemMembers.TABLE_NAME),
                index,
                (definition, facts) -> facts.returnConsumedCapacity(request));
        SearchResponse found = store.search(new SearchRequest(
                table.name(), index, vector, request.require(TOP_K).intValue(), 0, condition, projection));
        if (found.isBackfilling() && !call.isOfDriver()) {
            throw ServiceException.validation("Cannot search backfilling vector index: " + index);
        }
        return json -> write(json, found, CapacityWriter.of(request).isWanted());
    }

    private static void write(JsonGenerator json, SearchResponse found, boolean showsCapacity) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("SearchResults");
        for (SearchResponse.Match match : found.matches()) {
            json.writeStartObject();
            ItemJsonWriter.writeMember(json, "Item", match.item());
            json.writeNumberField("Score", match.score());
            json.writeEndObject();
        }
        json.writeEndArray();
        if (showsCapacity) {
            json.writeObjectFieldStart("ConsumedCapacity");
            json.writeNumberField("VectorSearchRequestBytes", (double) found.bytes());
            json.writeEndObject();
        }
        json.writeEndObject();
    }
}
