package io.partita.engine.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.protocol.Authentication;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A server that has just started loads classes, and its event loop must still answer heartbeats. */
class FirstRequestTest {
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> threads = new CopyOnWriteArrayList<>();

    @Test
    void anOperationEntersTheEventLoopAfterItsFirstSuccess() throws Exception {
        ServerOptions options = ServerOptions.builder(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE)
                .observer(
                        exchange -> threads.add(Thread.currentThread().getName().split("-", -1)[1]))
                .build();
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(store, options)) {
            store.createTable(
                    TableDefinition.of("notes", new KeySchema(new KeySchema.KeyAttribute("p", AttributeType.S), null)));
            for (String operation : List.of("GetItem", "PutItem", "UpdateItem", "DeleteItem")) {
                threads.clear();
                assertThat(send(server, operation, "absent")).isEqualTo(400);
                assertThat(send(server, operation, "notes")).isEqualTo(200);
                assertThat(send(server, operation, "notes")).isEqualTo(200);
                assertThat(threads).as(operation).containsExactly("worker", "worker", "http");
            }
        }
    }

    private int send(PartitaServer server, String operation, String table) throws Exception {
        String body = "{\"TableName\":\"%s\",\"%s\":{\"p\":{\"S\":\"a\"}}}"
                .formatted(table, operation.equals("PutItem") ? "Item" : "Key");
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().getPort()))
                .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
