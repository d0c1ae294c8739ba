package io.partita.engine.remote.server;

import static io.partita.engine.api.contract.Samples.equal;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How many independent writes get to a Partita server, and what becomes of them if they do not. */
final class WritePagesTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final List<String> asked = new CopyOnWriteArrayList<>();

    private static ItemStore store(InetSocketAddress address) {
        URI uri = URI.create("http://127.0.0.1:" + address.getPort());
        return new RemoteItemStoreProvider()
                .open(new StoreLocation.Endpoint(
                        List.of(uri), EndpointOptions.DEFAULT.withCredentials(new Credentials.Anonymous())));
    }

    private static List<WriteRequest> writes(int count) {
        return IntStream.range(0, count)
                .<WriteRequest>mapToObj(
                        i -> new WriteRequest.Put("things", item("pk", "k" + i), WriteOptions.onlyIf(equal("v", 1))))
                .toList();
    }

    private static List<ErrorCode> codes(List<WriteOutcome> outcomes) {
        return outcomes.stream()
                .map(outcome -> ((WriteOutcome.Failed) outcome).failure().code())
                .toList();
    }

    @Test
    void theyGoTogether() throws IOException {
        try (ItemStore behind = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(
                        behind,
                        ServerOptions.builder(ANY_PORT, Authentication.NONE)
                                .observer(exchange -> asked.add(exchange.operation()))
                                .build());
                ItemStore store = store(server.address())) {
            behind.createTable(TableDefinition.of("things", Samples.PK));
            assertThat(codes(store.writeEach(writes(1_100))))
                    .hasSize(1_100)
                    .containsOnly(ErrorCode.CONDITIONAL_CHECK_FAILED);
            assertThat(asked.stream().filter("WriteItems"::equals)).hasSize(3);
            assertThat(asked).doesNotContain("PutItem");
        }
    }

    @Test
    void theyFollowATableThatWasMadeAnewWithAnotherKey() throws IOException {
        WriteRequest delete = new WriteRequest.Delete("things", key("a"), WriteOptions.DEFAULT);
        WriteRequest other = new WriteRequest.Delete("things", key("b"), WriteOptions.DEFAULT);
        WriteRequest put = new WriteRequest.Put("things", item("id", "a"), WriteOptions.DEFAULT);
        try (ItemStore behind = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(behind, ServerOptions.of(ANY_PORT, Authentication.NONE));
                ItemStore store = store(server.address())) {
            behind.createTable(TableDefinition.of("things", Samples.PK));
            assertThat(store.writeEach(List.of(delete, other))).allMatch(WriteOutcome.Done.class::isInstance);
            behind.deleteTable("things");
            behind.createTable(
                    TableDefinition.of("things", new KeySchema(new KeyAttribute("id", AttributeType.S), null)));
            behind.write(new WriteRequest.Put("things", item("id", "b"), WriteOptions.DEFAULT));
            List<WriteOutcome> outcomes = store.writeEach(List.of(delete, other, put));
            assertThat(codes(outcomes.subList(0, 1)))
                    .as("it would come behind the put")
                    .containsExactly(ErrorCode.VALIDATION);
            assertThat(outcomes.subList(1, 3)).allMatch(WriteOutcome.Done.class::isInstance);
            assertThat(behind.scan(new ScanRequest("things", null, 0, 1, ReadOptions.DEFAULT))
                            .items())
                    .containsExactly(item("id", "a"));
        }
    }

    /** Says that it is a server of ours, lists no tables, and hangs up on a page of writes. */
    private HttpServer server() throws IOException {
        HttpServer server = HttpServer.create(ANY_PORT, 0);
        server.createContext("/", exchange -> {
            String target = exchange.getRequestHeaders().getFirst("X-Amz-Target");
            asked.add(target.substring(target.indexOf('.') + 1));
            exchange.getRequestBody().readAllBytes();
            if (target.endsWith(".WriteItems")) {
                exchange.close();
            } else if (target.endsWith(".ListTables")) {
                answer(exchange, 200, "{\"TableNames\":[]}");
            } else if (target.endsWith(".DescribeExtensions")) {
                answer(exchange, 200, "{\"Tags\":[{\"Key\":\"FeatureLevel\",\"Value\":\"0\"}]}");
            } else {
                answer(exchange, 400, "{\"__type\":\"com.amazon.coral.service#UnknownOperationException\"}");
            }
        });
        server.start();
        return server;
    }

    private static void answer(HttpExchange exchange, int status, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Server", "Partita");
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    @Test
    void nobodyKnowsWhatBecameOfThoseWhoseAnswerIsLost() throws IOException {
        HttpServer server = server();
        try (ItemStore store = store(server.getAddress())) {
            assertThat(codes(store.writeEach(writes(3)))).hasSize(3).containsOnly(ErrorCode.UNKNOWN_OUTCOME);
            assertThat(asked.stream().filter("WriteItems"::equals)).hasSize(1);
            assertThat(asked).doesNotContain("PutItem");
        } finally {
            server.stop(0);
        }
    }
}
