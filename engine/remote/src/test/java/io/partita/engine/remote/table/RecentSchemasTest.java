package io.partita.engine.remote.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.Fence;
import io.partita.engine.remote.client.NodeClients;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** The writers of a table share the renewals of its lease. The test sets the time. */
final class RecentSchemasTest {
    private static final long VERSION = 7;
    private static final List<WriteRequest> WRITE = List.of(new WriteRequest.Put(
            "things", Item.of(Map.of("id", AttributeValue.of(1))), WriteOptions.DEFAULT.withSchemaVersion(VERSION)));

    @AutoClose
    private final DoctoredEndpoint endpoint = new DoctoredEndpoint();

    @AutoClose
    private final Nodes nodes = NodeClients.of(
            new StoreLocation.Endpoint(
                    List.of(URI.create("http://" + endpoint.listen())),
                    EndpointOptions.DEFAULT.withCredentials(new Credentials.Anonymous())),
            System::nanoTime);

    private final AtomicLong millis = new AtomicLong();
    private final AtomicInteger renewals = new AtomicInteger();
    private final RecentSchemas schemas = new RecentSchemas(
            nodes,
            new SchemaItems(nodes, looks -> {}, "partita_schemas"),
            table -> VERSION,
            () -> millis.get() * 1_000_000,
            InstantSource.fixed(Instant.EPOCH));

    private volatile Runnable duringRenewal = () -> {};

    @BeforeEach
    void readTheSchema() {
        endpoint.doctor(request -> {
            if (request.is("GetItem")) {
                renewals.incrementAndGet();
                duringRenewal.run();
            }
            return endpoint.forward(request);
        });
        Fence unused = schemas.note(
                TableDescription.builder().tableName("things").tableId("1").build(), null, VERSION, schemas.now());
    }

    private boolean write() {
        return schemas.send(WRITE, () -> true);
    }

    @Test
    void aSingleWriterRenewsOnlyWhenTheLeaseHasEnded() {
        millis.set(1_900);
        write();
        assertThat(renewals).hasValue(0);
        millis.set(2_100);
        write();
        write();
        assertThat(renewals).hasValue(1);
    }

    @Test
    void manyWritersWaitForOneRenewal() {
        millis.set(2_100);
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            assertThat(IntStream.range(0, 16)
                            .mapToObj(writer -> CompletableFuture.supplyAsync(this::write, threads))
                            .toList())
                    .allMatch(CompletableFuture::join);
        }
        assertThat(renewals).hasValue(1);
    }

    @Test
    void oneOfSeveralWritersRenewsEarlyWhileTheOthersGoOn() {
        AtomicInteger passed = new AtomicInteger();
        duringRenewal = () -> passed.addAndGet(write() ? 1 : 0);
        schemas.send(WRITE, () -> {
            millis.set(1_900);
            return write();
        });
        assertThat(passed).hasValue(1);
        millis.set(2_100);
        write();
        assertThat(renewals).hasValue(1);
    }
}
