package io.partita.engine.remote.client;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * One node and its client, which sends each request once.
 *
 * @param name as a person would name it: its address, or Amazon DynamoDB and the region
 * @param address where it answers, or null if that is the SDK's to know
 * @param direct null if all requests go through the SDK
 * @param search null if {@code client} makes the vector searches
 */
record NodeClient(
        String name,
        @Nullable URI address,
        DynamoDbClient client,
        @Nullable DirectClient direct,
        LazyClient<DynamoDbStreamsClient> streams,
        @Nullable LazyClient<DynamoDbClient> search,
        NodeLiveness liveness) {
    void close() {
        client.close();
        streams.close();
        if (search != null) {
            search.close();
        }
    }
}
