package io.partita.tck.sql.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The writes by which a session of a single server changes a table. */
final class FencedWritesTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final KeySchema KEY = new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null);

    @Test
    void theyNeedNoRequestAndEndWithTheirFence() throws Exception {
        AtomicLong requestBytes = new AtomicLong();
        ServerOptions options = ServerOptions.builder(ANY_PORT, Authentication.NONE)
                .observer(exchange -> requestBytes.addAndGet(exchange.requestBytes()))
                .build();
        try (ItemStore engine = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(engine, options);
                ItemStore session =
                        server.sessions().find("any", ANY_PORT).user().openStore("")) {
            engine.createTable(TableDefinition.of("held", KEY));
            engine.createTable(TableDefinition.of("copy", KEY));
            TableDescription.SchemaStatus held = session.describeTable("held").schemaStatus();

            requestBytes.set(0);
            assertThat(put(session, held.fence(), 1, 2)).hasOnlyElementsOfType(WriteOutcome.Done.class);
            assertThat(requestBytes).hasValue(0);

            engine.updateTable(new TableUpdate.Alter(
                    "held",
                    "held",
                    TableSchema.EMPTY.withOptions(Map.of("partita:scan", "deny")),
                    null,
                    held.version()));
            assertThat(put(session, held.fence(), 3, 4)).allMatch(FencedWritesTest::isFencedOff);

            engine.deleteTable("held");
            assertThat(put(session, held.fence(), 5, 6)).allMatch(FencedWritesTest::isFencedOff);
            assertThat(engine.count("copy", null, true)).hasValue(2);
        }
    }

    private static List<WriteOutcome> put(ItemStore session, Fence fence, Integer... ids) {
        return fence.around(() -> session.writeEach(Stream.of(ids)
                .<WriteRequest>map(id -> new WriteRequest.Put(
                        "copy", Item.of(Map.of("id", AttributeValue.of(id))), WriteOptions.DEFAULT))
                .toList()));
    }

    private static boolean isFencedOff(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed && failed.failure().isSchemaChanged();
    }
}
