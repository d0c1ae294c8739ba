package io.partita.engine.partitions.partition.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RecentRecordTest {
    private static final Item FIRST = Samples.item("pk", "a", "g", "x", "h", "y");

    private final Table table = createTable();
    private final Index whole = table.globalIndexes().get(0);
    private final Index keysOnly = table.globalIndexes().get(1);

    private static Table createTable() {
        TableDefinition definition = TableDefinition.of("table", Samples.PK)
                .withIndexes(List.of(
                        Samples.global("by_g", "g", IndexProjection.ALL),
                        Samples.global("by_h", "h", IndexProjection.KEYS_ONLY)));
        Replica replica = Replica.open(OrderedStores.inMemory(), 0);
        new SingleReplicaGroup(replica, GroupLimits.DEFAULT)
                .apply(new CatalogCommand.CreateTable(definition, Instant.EPOCH, 1, Placement.EMBEDDED));
        return Objects.requireNonNull(replica.catalog().table("table"));
    }

    private static RecentRecord change(@Nullable Item before, Item after) {
        return new RecentRecord(1, 1, new ChangeRecord(1, before, after).encode());
    }

    @Test
    void eachIndexGetsItsOwnKeys() {
        RecentRecord insert = change(null, FIRST);
        for (Index index : List.of(whole, keysOnly, whole)) {
            assertThat(insert.changedKeys(index))
                    .containsExactly(index.keyspace().keyOf(FIRST))
                    .isSameAs(insert.changedKeys(index));
        }
    }

    @Test
    void anEntryThatMovesChangesBothPlaces() {
        Item moved = Samples.item("pk", "a", "g", "z", "h", "y");
        RecentRecord update = change(FIRST, moved);
        assertThat(update.changedKeys(whole))
                .containsExactly(whole.keyspace().keyOf(FIRST), whole.keyspace().keyOf(moved));
        assertThat(update.changedKeys(keysOnly)).isEmpty();
    }

    @Test
    void anEntryThatIsReplacedOrRemovedChangesOnePlace() {
        RecentRecord update = change(FIRST, Samples.item("pk", "a", "g", "x"));
        assertThat(update.changedKeys(whole)).containsExactly(whole.keyspace().keyOf(FIRST));
        assertThat(update.changedKeys(keysOnly))
                .containsExactly(keysOnly.keyspace().keyOf(FIRST));
    }
}
