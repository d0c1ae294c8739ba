package io.partita.engine.remote.client;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** The client of a node for streams. Few programs need it, so it is made at its first use. Safe to share between threads. */
final class StreamsClient {
    private final Supplier<DynamoDbStreamsClient> making;
    private @Nullable DynamoDbStreamsClient client;

    StreamsClient(Supplier<DynamoDbStreamsClient> making) {
        this.making = making;
    }

    synchronized DynamoDbStreamsClient get() {
        if (client == null) {
            client = making.get();
        }
        return client;
    }

    synchronized void close() {
        if (client != null) {
            client.close();
        }
    }
}
