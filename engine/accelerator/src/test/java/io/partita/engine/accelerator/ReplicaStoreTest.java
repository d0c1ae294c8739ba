package io.partita.engine.accelerator;

import static io.partita.engine.api.contract.Samples.PK;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.ItemStoreContract;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.tck.fixtures.Eventually;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract through a replica, whose writes go to the primary as messages. */
@Tag("extended")
final class ReplicaStoreTest extends ItemStoreContract {
    @TempDir
    private static Path directory;

    private LocalGroup group;

    @Override
    protected ItemStore open() {
        group = assertDoesNotThrow(() -> new LocalGroup(directory));
        return new ForwardingStore(group.replicas().get(0).store()) {
            @Override
            public void close() {
                group.close();
            }
        };
    }

    @Override
    public boolean hasBackups() {
        return false;
    }

    @Test
    void theOtherNodesFollowWritesAndDroppedTables() throws Exception {
        String table = newName();
        store().createTable(TableDefinition.of(table, PK));
        GetRequest read = new GetRequest(table, key("a"), Projection.ALL, false);
        for (int value = 0; value < 3; value++) {
            Item written = item("pk", "a", "v", value);
            group.nodes.get(value).store().write(new WriteRequest.Put(table, written, WriteOptions.DEFAULT));
            assertThat(group.nodes.get(value).store().get(read).item()).isEqualTo(written);
            for (Accelerator node : group.nodes) {
                Eventually.holds(() ->
                        assertThat(node.store().get(read)).isEqualTo(new GetResponse(written, Consumed.cached(0.5))));
            }
        }
        store().deleteTable(table);
        for (Accelerator node : group.nodes) {
            Eventually.holds(
                    () -> assertThatThrownBy(() -> node.store().get(read)).hasMessageContaining("not found"));
        }
    }
}
