package io.partita.engine.remote.item;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.answer.CompactAnswer;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.RecentSchemas;
import io.partita.engine.remote.value.EngineValues;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;

/** PutItem, UpdateItem and DeleteItem. Safe to share between threads. */
public final class RemoteItemWrites {
    private final Nodes nodes;
    private final KnownKeys knownKeys;
    private final RecentSchemas schemas;
    private final FailedConditions failedConditions;

    public RemoteItemWrites(
            Nodes nodes, KnownKeys knownKeys, FailedConditions failedConditions, RecentSchemas schemas) {
        this.nodes = nodes;
        this.knownKeys = knownKeys;
        this.schemas = schemas;
        this.failedConditions = failedConditions;
    }

    public WriteResponse write(WriteRequest request) {
        try {
            return schemas.checks(request)
                    ? schemas.send(List.of(request), () -> send(schemas.forEndpoint(request)))
                    : send(request);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED) {
                // The endpoint charges for the item, but its answer does not say how much.
                CallLimit.current()
                        .billed(
                                0,
                                failure.item() == null
                                        ? 1
                                        : Math.ceil(failure.item().sizeBytes() / 1_024.0));
            }
            throw request.options().returnItemOnFailure() ? failedConditions.withItem(request, failure) : failure;
        }
    }

    private WriteResponse send(WriteRequest request) {

        if (request instanceof WriteRequest.Put put) {
            PutItemRequest wire = WireWrites.put(put);
            return send(request, "PutItem", wire, client -> {
                PutItemResponse response = client.putItem(wire);
                return page(response.attributes(), response.consumedCapacity());
            });
        } else if (request instanceof WriteRequest.Delete delete) {
            return knownKeys.call(delete.table(), shape -> {
                DeleteItemRequest wire = WireWrites.delete(delete, shape);
                return send(request, "DeleteItem", wire, client -> {
                    DeleteItemResponse response = client.deleteItem(wire);
                    return page(response.attributes(), response.consumedCapacity());
                });
            });
        }
        if (request instanceof WriteRequest.UpdateItem update) {
            return knownKeys.call(update.table(), shape -> {
                UpdateItemRequest wire = WireWrites.update(update, shape);
                return send(request, "UpdateItem", wire, client -> {
                    UpdateItemResponse response = client.updateItem(wire);
                    return page(response.attributes(), response.consumedCapacity());
                });
            });
        }
        throw WireWrites.noWrite();
    }

    private WriteResponse send(
            WriteRequest request, String operation, DynamoDbRequest wire, Function<DynamoDbClient, Page> bySdk) {
        Page answer = nodes.callForItems(CallEffect.WRITE, request.table(), operation, wire, bySdk);
        Item attributes = answer.items().isEmpty() ? Item.EMPTY : answer.items().get(0);
        return new WriteResponse(attributes.attributes().isEmpty() ? null : attributes, answer.consumed());
    }

    private static Page page(Map<String, AttributeValue> attributes, @Nullable ConsumedCapacity capacity) {
        return CompactAnswer.pageOf(EngineValues.item(attributes), Units.written(capacity));
    }

    static boolean isUnconditional(WriteOptions options) {
        return options.condition() == null && options.returnValues() == ReturnValues.NONE;
    }

    /** @param attributes empty if there are none to answer, whether an endpoint sends them or not */
    static WriteResponse written(Map<String, AttributeValue> attributes, @Nullable ConsumedCapacity capacity) {
        return new WriteResponse(attributes.isEmpty() ? null : EngineValues.item(attributes), Units.written(capacity));
    }
}
