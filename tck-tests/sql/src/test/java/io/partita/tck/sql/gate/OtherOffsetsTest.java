package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.protocol.Authentication;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client of the protocol writes 09:30 UTC with an offset, between two times that SQL has written. */
@Tag("ci")
class OtherOffsetsTest {
    private static final String ALL = "SELECT id FROM events WHERE at > '2024-04-01' ORDER BY at";
    private static final String NARROW =
            "SELECT id FROM events WHERE at BETWEEN '2024-05-01T09:20:00Z' AND '2024-05-01T09:40:00Z'";

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final PartitaServer server = Clients.serve(store, Authentication.NONE);
    private final Clients clients = new Clients(Clients.url(server));

    @AfterEach
    void stop() {
        clients.close();
        server.close();
        store.close();
    }

    private void load(String type, String indexCondition, String time) {
        clients.run(
                "CREATE TABLE events (id INT PRIMARY KEY, at " + type + ")",
                "CREATE INDEX by_at ON events (at) " + indexCondition,
                "INSERT INTO events VALUES (1, '2024-05-01T09:00:00Z'), (3, '2024-05-01T10:00:00Z')");
        assertThat(clients.put("events", "id=2 at=2024-05-01T" + time)).isEqualTo("{}");
    }

    @ParameterizedTest
    @CsvSource({"TIMESTAMP, 11:30:00+02:00", "TIMESTAMPTZ, 04:30:00.000-05", "TIMESTAMPTZ, 09:30:00+00:00"})
    void aRangeFindsATimeWithAnOffset(String type, String time) {
        load(type, "", time);
        assertThat(clients.sql(ALL)).isEqualTo("1 2 3");
        assertThat(clients.sql(NARROW)).isEqualTo("2");
        assertThat(clients.sql(NARROW.replace("SELECT", "SELECT /*+ NO_INDEX(events) */")))
                .isEqualTo("2");

        clients.run("UPDATE events SET at = CAST(CAST(at AS TIMESTAMPTZ) AS VARCHAR)", "CHECK TABLE events");
        assertThat(clients.sql("EXPLAIN " + NARROW)).contains("IndexRange");

        assertThat(clients.sql(ALL)).isEqualTo("1 2 3");
        assertThat(clients.sql(NARROW)).isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource({"TIMESTAMP, 11:30:00+02:00", "TIMESTAMPTZ, 04:30:00-05:00"})
    void anIndexWithAHiddenKeyPlacesEveryOffset(String type, String time) {
        load(type, "WHERE at IS NOT NULL", time);

        assertThat(clients.sql("EXPLAIN " + NARROW)).contains("IndexRange");

        assertThat(clients.sql(ALL)).isEqualTo("1 2 3");
        assertThat(clients.sql(NARROW)).isEqualTo("2");
    }
}
