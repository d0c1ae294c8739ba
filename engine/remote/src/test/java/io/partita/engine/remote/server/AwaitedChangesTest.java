package io.partita.engine.remote.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.region.RegionReplica;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import io.partita.engine.remote.doctored.ListedReplica;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that Amazon accepts at once, and completes or gives up later. The client does not pause between its looks. */
@Tag("ci")
final class AwaitedChangesTest {
    private static final TableUpdate ADD = new TableUpdate.AddReplica("things", "eu-west-1");

    private final DoctoredEndpoint endpoint = new DoctoredEndpoint();
    private final ItemStore client = RemoteItemStoreProvider.open(
            new StoreLocation.Endpoint(
                    List.of(URI.create("http://" + endpoint.listen())),
                    EndpointOptions.DEFAULT.withCredentials(new Credentials.Anonymous())),
            looks -> assertThat(looks).isLessThan(100));

    private void given(Behaviour behaviour) {
        endpoint.store().createTable(TableDefinition.of("things", Samples.PK));
        endpoint.doctor(request -> behaviour.answer(request, endpoint::forward).asAmazon());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        endpoint.close();
    }

    @Test
    void aReplicaMayBeListedLate() {
        given(new ListedReplica("", "", "CREATING", "CREATING", "CREATING", "ACTIVE"));
        client.updateTable(ADD);

        assertThat(client.regions().replicas("things"))
                .extracting(RegionReplica::state)
                .containsExactly(RegionReplica.State.ACTIVE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"CREATION_FAILED", "INACCESSIBLE_ENCRYPTION_CREDENTIALS", "REGION_DISABLED", "OF_THE_FUTURE"})
    void aFailedReplicaIsStalledAndCanBeDropped(String state) {
        given(new ListedReplica("CREATING", state));

        assertThatThrownBy(() -> client.updateTable(ADD)).hasMessageContaining(state);
        assertThat(client.regions().replicas("things"))
                .containsExactly(new RegionReplica("eu-west-1", RegionReplica.State.STALLED, null, 0, state));
        client.updateTable(new TableUpdate.DropReplica("things", "eu-west-1"));
        assertThat(client.regions().replicas("things")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'',has not appeared", "CREATING,was dropped"})
    void aCreationMayBeGivenUp(String first, String message) {
        given(new ListedReplica(first, ""));

        assertThatThrownBy(() -> client.updateTable(ADD)).hasMessageContaining(message);
    }
}
