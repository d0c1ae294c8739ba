package io.partita.engine.remote.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first contact waits for a server that is too cold or too busy to answer heartbeats. */
@Tag("ci")
final class FirstContactTest {
    private final DoctoredEndpoint endpoint = new DoctoredEndpoint();
    private final CompletableFuture<Boolean> awake = new CompletableFuture<>();

    @AfterEach
    void close() throws IOException {
        awake.complete(true);
        endpoint.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void succeedsAfterMissedHeartbeats(int nodes) {
        AtomicInteger heartbeats = new AtomicInteger();
        endpoint.heartbeats(() -> {
            // Two heartbeats of a node can overlap, so the fourth proves that earlier ones have timed out.
            if (heartbeats.incrementAndGet() >= 4 * nodes) {
                awake.complete(true);
            }
            return awake.isDone() ? Answer.json("") : Answer.SILENCE;
        });
        endpoint.doctor(request -> {
            awake.join();
            return endpoint.forward(request);
        });
        try (ItemStore store = store(nodes, Duration.ofSeconds(1))) {
            assertThat(store.capabilities().transactions()).isTrue();
        }
    }

    @Test
    void failsIfTheServerStaysSilent() {
        endpoint.heartbeats(() -> Answer.SILENCE);
        endpoint.doctor(request -> Answer.SILENCE);
        try (ItemStore store = store(1, Duration.ofMillis(100))) {
            assertThatThrownBy(store::capabilities).hasMessageContaining("does not answer");
        }
    }

    private ItemStore store(int nodes, Duration silence) {
        List<URI> addresses = Stream.generate(() -> URI.create("http://" + endpoint.listen()))
                .limit(nodes)
                .toList();
        EndpointOptions options = EndpointOptions.DEFAULT
                .withCredentials(new Credentials.Anonymous())
                .withCluster(new Cluster("", false, silence));
        return new RemoteItemStoreProvider().open(new StoreLocation.Endpoint(addresses, options));
    }
}
