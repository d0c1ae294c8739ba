package io.partita.engine.remote.item;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.table.KnownKeys.Shape;
import io.partita.engine.remote.value.KeyNames;
import io.partita.engine.remote.value.WireValues;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** Writes as the requests that the protocol has for them. */
final class WireWrites {
    private WireWrites() {}

    static PutItemRequest put(WriteRequest.Put put) {
        WireExpressions expressions = WireExpressions.of(put);
        return PutItemRequest.builder()
                .tableName(put.table())
                .item(WireValues.of(put.item()))
                .conditionExpression(expressions.condition())
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .returnValues(returned(put.options()))
                .returnValuesOnConditionCheckFailure(expressions.onFailure())
                .returnConsumedCapacity(ReturnConsumedCapacity.INDEXES)
                .build();
    }

    static DeleteItemRequest delete(WriteRequest.Delete delete, Shape shape) {
        WireExpressions expressions = WireExpressions.of(delete);
        return DeleteItemRequest.builder()
                .tableName(delete.table())
                .key(KeyNames.of(shape.key(), delete.key()))
                .conditionExpression(expressions.condition())
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .returnValues(returned(delete.options()))
                .returnValuesOnConditionCheckFailure(expressions.onFailure())
                .returnConsumedCapacity(ReturnConsumedCapacity.INDEXES)
                .build();
    }

    static UpdateItemRequest update(WriteRequest.UpdateItem update, Shape shape) {
        WireExpressions expressions = WireExpressions.of(update);
        return UpdateItemRequest.builder()
                .tableName(update.table())
                .key(KeyNames.of(shape.key(), update.key()))
                .updateExpression(expressions.update())
                .conditionExpression(expressions.condition())
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .returnValues(returned(update.options()))
                .returnValuesOnConditionCheckFailure(expressions.onFailure())
                .returnConsumedCapacity(ReturnConsumedCapacity.INDEXES)
                .build();
    }

    /** Says that a write is none by itself: {@link WriteRequest.Check}. */
    static StoreException noWrite() {
        return StoreException.validation("A condition check is a part of a transaction, and no write by itself");
    }

    private static @Nullable ReturnValue returned(WriteOptions options) {
        return switch (options.returnValues()) {
            case NONE -> null;
            case ALL_OLD -> ReturnValue.ALL_OLD;
            case UPDATED_OLD -> ReturnValue.UPDATED_OLD;
            case ALL_NEW -> ReturnValue.ALL_NEW;
            case UPDATED_NEW -> ReturnValue.UPDATED_NEW;
        };
    }
}
