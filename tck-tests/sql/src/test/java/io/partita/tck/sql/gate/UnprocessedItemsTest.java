package io.partita.tck.sql.gate;

import static io.partita.tck.sql.gate.Clients.putOf;
import static io.partita.tck.sql.gate.Clients.putsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.protocol.Authentication;
import io.partita.tck.sql.golden.home.ClusterHome;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a client of the protocol gets when only some writes of its batch can be done now. */
@Tag("ci")
final class UnprocessedItemsTest {
    private static final int MOST_BATCHES = 2_000;

    /** A table of one unit takes minutes to pay for this item. */
    private static final String LARGE =
            "{'TableName':'tiny','Item':{'id':{'N':'0'},'note':{'S':'" + "x".repeat(390_000) + "'}}}";

    @ParameterizedTest
    @CsvSource({"'', ''", "UNIQUE, ''", "'', UNIQUE", "UNIQUE, UNIQUE", "CHECK (m > 0), CHECK (m > 0)"})
    void aBatchFailsOnlyIfAllItsWritesAreThrottled(String ofTiny, String ofRoomy) {
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory(true));
                PartitaServer server = Clients.serve(store, Authentication.NONE);
                Clients clients = new Clients(Clients.url(server))) {
            String table = "CREATE TABLE %s (id INT PRIMARY KEY, m INT %s, note TEXT) WITH (constraints = 'always'%s)";
            clients.run(
                    table.formatted("tiny", ofTiny, ", read_units = 3000, write_units = 1"),
                    table.formatted("roomy", ofRoomy, ""));
            Clients.eventually(() ->
                    assertThat(clients.send("PutItem", LARGE)).contains("TableWriteProvisionedThroughputExceeded"));
            String throttled = putsOf("tiny", "id=0");

            assertThat(clients.batch(throttled)).contains("#ProvisionedThroughputExceededException");
            assertThat(clients.batch(throttled, putsOf("roomy", "id=2 m=2")))
                    .isEqualTo("{'UnprocessedItems':{" + throttled + "}}");
            assertThat(clients.sql("SELECT LENGTH(note) FROM tiny WHERE id = 0"))
                    .isEqualTo("390000");
            assertThat(clients.sql("SELECT m FROM roomy WHERE id = 2")).isEqualTo("2");
        }
    }

    @Test
    @Tag("cluster")
    @Tag("extended")
    void aWriteThatMeetsATransactionIsLeftUnprocessed(@TempDir Path directory) throws Exception {
        ClusterHome cluster = new ClusterHome(directory, 4);
        try (Clients nodes = new Clients(cluster.open())) {
            // A transaction within one replica set locks nothing, so no write could meet it.
            // With constraints = 'always', the write would try again until it is done.
            nodes.run(
                    "CREATE TABLE busy (id INT PRIMARY KEY) WITH (placement = 'spread', constraints = 'sql')",
                    "CREATE TABLE calm (id INT PRIMARY KEY, m INT)");
            String transaction = IntStream.range(0, 20)
                    .mapToObj(id -> "{'Put':" + putOf("busy", "id=" + id) + "}")
                    .collect(Collectors.joining(",", "{'TransactItems':[", "]}"));
            AtomicBoolean hasEnded = new AtomicBoolean();
            Clients.together(2, client -> {
                if (client == 0) {
                    try {
                        writeUntilBlocked(nodes);
                    } finally {
                        hasEnded.set(true);
                    }
                }
                while (!hasEnded.get()) {
                    nodes.send("TransactWriteItems", transaction);
                }
            });
        } finally {
            cluster.stop();
        }
    }

    private static void writeUntilBlocked(Clients nodes) {
        for (int round = 0; round < MOST_BATCHES; round++) {
            String contended = putsOf("busy", "id=" + round % 20);
            String answer = nodes.batch(contended, putsOf("calm", "id=1 m=" + round));
            if (!answer.equals("{'UnprocessedItems':{}}")) {
                assertThat(answer).isEqualTo("{'UnprocessedItems':{" + contended + "}}");
                assertThat(nodes.sql("SELECT m FROM calm WHERE id = 1")).isEqualTo(Integer.toString(round));
                return;
            }
        }
        throw new AssertionError("No batch has met a transaction");
    }
}
