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
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RecentChangesTest {
    private static final Item FIRST = Samples.item("pk", "a", "g", "x", "h", "y");

    /** Its record takes about 2 KB, and so do the keys of its entries. */
    private static final Item LARGE = Samples.item("pk", "a", "g", "x".repeat(900), "h", "y".repeat(900));

    private final Table table = createTable(2);
    private final Index whole = table.globalIndexes().get(0);
    private final Index keysOnly = table.globalIndexes().get(1);
    private final RecentChanges recent = new RecentChanges(0);
    private long position;

    private static Table createTable(int indexes) {
        TableDefinition definition = TableDefinition.of("table", Samples.PK)
                .withIndexes(List.of(
                                Samples.global("by_g", "g", IndexProjection.ALL),
                                Samples.global("by_h", "h", IndexProjection.KEYS_ONLY))
                        .subList(0, indexes));
        Replica replica = Replica.open(OrderedStores.inMemory(), 0);
        new SingleReplicaGroup(replica, GroupLimits.DEFAULT)
                .apply(new CatalogCommand.CreateTable(definition, Instant.EPOCH, 1, Placement.EMBEDDED));
        return Objects.requireNonNull(replica.catalog().table("table"));
    }

    private RecentChanges.Batch change(@Nullable Item before, Item after) {
        position++;
        byte[] prefix = Space.CHANGES.prefix(1);
        WriteBatch writes = new WriteBatch();
        writes.put(
                ByteBuffer.allocate(prefix.length + Long.BYTES)
                        .put(prefix)
                        .putLong(position)
                        .array(),
                new ChangeRecord(position, before, after).encode());
        recent.record(position, writes);
        return Objects.requireNonNull(recent.after(position - 1)).get(0);
    }

    private List<byte[]> entries(RecentChanges.Batch batch, Table version) {
        return recent.changedEntries(batch, batch.records().get(0), version);
    }

    private List<RecentChanges.Batch> insertThreeMegabytes() {
        return Stream.generate(() -> change(null, LARGE)).limit(1_500).toList();
    }

    @Test
    void aChangeIsDecodedOnceForAllIndexes() {
        RecentChanges.Batch insert = change(null, FIRST);
        assertThat(entries(insert, table))
                .containsExactly(
                        whole.keyspace().keyOf(FIRST), keysOnly.keyspace().keyOf(FIRST))
                .isSameAs(entries(insert, table));
    }

    @Test
    void eachVersionOfATableGetsTheKeysOfItsIndexes() {
        RecentChanges.Batch insert = change(null, FIRST);
        assertThat(entries(insert, createTable(1))).hasSize(1);
        assertThat(entries(insert, table)).hasSize(2);
    }

    @Test
    void anEntryThatMovesChangesBothPlaces() {
        Item moved = Samples.item("pk", "a", "g", "z", "h", "y");
        assertThat(entries(change(FIRST, moved), table))
                .containsExactly(whole.keyspace().keyOf(FIRST), whole.keyspace().keyOf(moved));
    }

    @Test
    void anEntryThatIsReplacedOrRemovedChangesOnePlace() {
        assertThat(entries(change(FIRST, Samples.item("pk", "a", "g", "x")), table))
                .containsExactly(
                        whole.keyspace().keyOf(FIRST), keysOnly.keyspace().keyOf(FIRST));
    }

    @Test
    void keptKeysTakeRoomUntilTheirBatchIsForgotten() {
        for (int round = 0; round < 3; round++) {
            long start = position;
            List<RecentChanges.Batch> batches = insertThreeMegabytes();
            assertThat(recent.after(start)).hasSameSizeAs(batches);
            batches.forEach(batch -> assertThat(entries(batch, table)).hasSize(2));
            assertThat(recent.after(start)).isNull();
        }
    }

    @Test
    void aForgottenBatchAnswersItsCheckAndTakesNoRoom() {
        List<RecentChanges.Batch> forgotten = insertThreeMegabytes();
        long start = position;
        recent.forget(start);
        List<RecentChanges.Batch> later = insertThreeMegabytes();
        forgotten.forEach(batch -> assertThat(entries(batch, table)).hasSize(2));
        assertThat(recent.after(start)).hasSameSizeAs(later);
    }
}
