package io.partita.engine.remote.item;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.expression.ExpressionWriter;
import io.partita.engine.remote.value.EngineValues;
import io.partita.engine.remote.value.WireValues;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.SearchResultItem;
import software.amazon.awssdk.services.dynamodb.model.SearchVectorsRequest;
import software.amazon.awssdk.services.dynamodb.model.SearchVectorsResponse;

/** SearchVectors. Safe to share between threads. */
public record RemoteSearches(Nodes nodes) {

    /** The protocol has no number of candidates, so more of them become more results, of which the best are kept. */
    public SearchResponse search(SearchRequest request) {
        ExpressionWriter expressions = new ExpressionWriter();
        SearchVectorsRequest wire = SearchVectorsRequest.builder()
                .tableName(request.table())
                .indexName(request.index())
                .searchVector(WireValues.of(vector(request)).l())
                .topK(
                        request.limit() < 1
                                ? request.limit()
                                : Math.max(request.limit(), Math.min(request.candidates(), SearchRequest.MAX_RESULTS)))
                .searchConditionExpression(expressions.condition(request.condition()))
                .projectionExpression(expressions.projection(request.projection()))
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
                .build();
        SearchVectorsResponse answer = nodes.callSearch(request.table(), client -> client.searchVectors(wire));
        Double bytes = answer.consumedCapacity() == null
                ? null
                : answer.consumedCapacity().vectorSearchRequestBytes();
        return new SearchResponse(
                answer.searchResults().stream()
                        .limit(request.limit())
                        .map(RemoteSearches::match)
                        .toList(),
                bytes == null ? 0 : bytes.longValue(),
                false);
    }

    private static SearchResponse.Match match(SearchResultItem result) {
        if (result.score() == null || result.score().isNaN()) {
            throw new StoreException(
                    ErrorCode.INTERNAL, "The endpoint has answered SearchVectors with a result that has no score");
        }
        return new SearchResponse.Match(EngineValues.item(result.item()), result.score());
    }

    private static io.partita.engine.api.item.AttributeValue vector(SearchRequest request) {
        try {
            return Vectors.of(request.vector());
        } catch (IllegalArgumentException notFinite) {
            throw SearchValidation.invalidVector();
        }
    }
}
