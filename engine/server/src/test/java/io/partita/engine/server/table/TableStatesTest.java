package io.partita.engine.server.table;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class TableStatesTest {
    @Test
    void anIndexThatExistsIsRefusedWhileTheBackgroundIsBusy() {

        KeySchema key = new KeySchema(new KeyAttribute("pk", AttributeType.S), new KeyAttribute("sk", AttributeType.S));
        IndexDefinition index = new IndexDefinition("by-key", IndexDefinition.Scope.GLOBAL, key, IndexProjection.ALL);
        ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
        CompletableFuture<Boolean> otherWork = new CompletableFuture<>();
        background.execute(otherWork::join);
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                TableStates states = new TableStates(store, background, TableStates.Delays.NONE)) {
            store.createTable(TableDefinition.of("orders", key).withIndexes(List.of(index)));
            assertThatThrownBy(() -> states.addIndex(
                            new TableUpdate.AddIndex("orders", index), index.name(), () -> states.describe("orders")))
                    .hasMessageContaining("index which already exists");
        } finally {
            otherWork.complete(true);
        }
    }
}
