package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.protocol.Authentication;
import org.junit.jupiter.api.Test;

/** No client of the protocol changes the rows of a materialized view. */
final class MaterializedWritesTest {
    @Test
    void writesAndATimeToLiveAreRefused() {
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = Clients.serve(store, Authentication.NONE);
                Clients clients = new Clients(Clients.url(server))) {
            clients.run("CREATE MATERIALIZED VIEW kept AS SELECT 1 AS n");
            assertThat(clients.put("kept", "n=2")).contains("is a materialized view");
            assertThat(
                            clients.send(
                                    "UpdateTimeToLive",
                                    "{'TableName': 'kept', 'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'n'}}"))
                    .contains("is a materialized view");
            assertThat(clients.sql("SELECT n FROM kept")).isEqualTo("1");
        }
    }
}
