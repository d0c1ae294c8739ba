package io.partita.engine.remote.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.request.Page;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.PutItemResponse;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;

/** Tells the caller of each request what the endpoint has charged for it. */
final class Bills {
    private static final Set<Class<?>> WRITES = Set.of(
            PutItemResponse.class,
            UpdateItemResponse.class,
            DeleteItemResponse.class,
            BatchWriteItemResponse.class,
            TransactWriteItemsResponse.class);

    private Bills() {}

    static <T> T of(T answer) {
        if (answer instanceof Page page) {
            CallLimit.current()
                    .billed(page.consumed().readUnits(), page.consumed().writeUnits());
        } else if (answer instanceof DynamoDbResponse response) {
            Object consumed =
                    response.getValueForField("ConsumedCapacity", Object.class).orElse(List.of());
            for (Object each : consumed instanceof List<?> tables ? tables : List.of(consumed)) {
                // A search has a capacity of another kind, which is no units.
                if (each instanceof ConsumedCapacity capacity) {
                    bill(capacity, WRITES.contains(response.getClass()));
                }
            }
        }
        return answer;
    }

    /** A transaction that had been done before is only read. */
    private static void bill(ConsumedCapacity capacity, boolean isWrite) {
        double units = Objects.requireNonNullElse(capacity.capacityUnits(), 0.0);
        boolean isRead = !isWrite || (capacity.readCapacityUnits() != null && capacity.writeCapacityUnits() == null);
        CallLimit.current().billed(isRead ? units : 0, isRead ? 0 : units);
    }
}
