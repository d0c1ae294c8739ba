package io.partita.engine.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.protocol.AllowedOrigins;
import io.partita.engine.server.protocol.Authentication;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A server without authentication, and the web pages in a browser on its machine. */
class CrossOriginTest {
    private static final ServerOptions OPEN =
            ServerOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE);

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The status of a DeleteTable, and who may read the answer. */
    private String send(PartitaServer server, String method, String origin) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().getPort()))
                .header("Origin", origin)
                .header("X-Amz-Target", "DynamoDB_20120810.DeleteTable")
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString("{\"TableName\":\"notes\"}"))
                .build();
        HttpResponse<Void> response = client.send(request, HttpResponse.BodyHandlers.discarding());
        return response.statusCode() + " " + response.headers().allValues("Access-Control-Allow-Origin");
    }

    @Test
    void onlyPagesOfThisMachineReachIt() throws Exception {
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(store, OPEN)) {
            store.createTable(
                    TableDefinition.of("notes", new KeySchema(new KeySchema.KeyAttribute("p", AttributeType.S), null)));
            for (String origin : List.of(
                    "https://example.com", "null", "http://localhost.example.com", "http://127.0.0.1.example.com")) {
                assertThat(send(server, "OPTIONS", origin)).as(origin).isEqualTo("403 []");
                assertThat(send(server, "POST", origin)).as(origin).isEqualTo("403 []");
            }
            assertThat(store.listTables()).containsExactly("notes");
            assertThat(send(server, "OPTIONS", "http://[::1]:3000")).isEqualTo("200 [*]");
            assertThat(send(server, "POST", "http://localhost:3000")).isEqualTo("200 [*]");
            assertThat(store.listTables()).isEmpty();
        }
    }

    @Test
    void otherPagesCanBeAllowed() throws Exception {
        ServerOptions options = ServerOptions.builder(OPEN.address(), Authentication.NONE)
                .origins(new AllowedOrigins(Set.of("https://Example.com")))
                .build();
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(store, options)) {
            assertThat(send(server, "OPTIONS", "https://example.com")).isEqualTo("200 [*]");
            assertThat(send(server, "OPTIONS", "http://example.com")).isEqualTo("403 []");
        }
        assertThatThrownBy(() -> new AllowedOrigins(Set.of("https://example.com/app")))
                .hasMessageContaining("without a path");
    }
}
