package io.partita.engine.partitions.index.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.IndexCommand.ApplyChanges;
import io.partita.engine.partitions.command.IndexCommand.Mutation;
import io.partita.engine.partitions.command.IndexCommand.Route;
import io.partita.engine.partitions.command.IndexCommand.TrimChanges;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.index.IndexEntry;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class IndexFillTest {
    private static final IndexDefinition GLOBAL = Samples.global("global", "g", IndexProjection.ALL);
    private static final Item BEFORE = Samples.item("pk", "a", "sk", 1, "g", "x");
    private static final Item AFTER = Samples.item("pk", "b", "sk", 1, "g", "x");

    private final OrderedStore store = OrderedStores.inMemory();
    private Replica replica = Replica.open(store, 0);

    private void apply(Command command) {
        long index = replica.appliedIndex() + 1;
        Result unused = replica.stage(index, command);
        replica.commit(index, false);
    }

    private Table table() {
        return Objects.requireNonNull(replica.catalog().table("table"));
    }

    private void put(Item item) {
        byte[] key = Objects.requireNonNull(table().items().keyOf(item));
        apply(new ItemCommand.PutItem(key, ItemEncoding.decode(ItemEncoding.encode(item)), null, false));
    }

    /** A second thread may still be filling when the first has finished. */
    @Test
    void aLateStepDoesNotBringBackAnEntryThatWasRemovedWithItsItem() {
        replica = Replica.openAlone(store);
        apply(new CatalogCommand.CreateTable(
                TableDefinition.of("table", Samples.PK_SK), Instant.EPOCH, 1, Placement.EMBEDDED));
        put(BEFORE);
        apply(new CatalogCommand.CreateIndex("table", GLOBAL, Placement.EMBEDDED));
        Index index = table().globalIndexes().get(0);
        IndexEntry entry = Objects.requireNonNull(IndexEntry.of(index, BEFORE));
        Command step = new IndexCommand.FillEntries(
                new Route(
                        table().partitions().partitions().get(0).id(),
                        index.partitions().partitions().get(0).id()),
                replica.appliedIndex(),
                List.of(new Mutation(replica.appliedIndex(), entry.storageKey(), ItemEncoding.encode(entry.item()))));
        apply(step);
        apply(new CatalogCommand.ActivateIndex(table().id(), index.id()));
        assertThat(store.get(entry.storageKey())).isNotNull();

        put(Samples.item("pk", "a", "sk", 1));
        apply(step);

        assertThat(store.get(entry.storageKey())).isNull();
    }

    @Test
    void aStepOfOneProcessSkipsWhatWasWrittenSinceItsRead() {
        replica = Replica.openAlone(store);
        apply(new CatalogCommand.CreateTable(
                TableDefinition.of("table", Samples.PK_SK), Instant.EPOCH, 1, Placement.EMBEDDED));
        List<Item> read = Stream.of("same", "moved", "changed", "gone")
                .map(key -> Samples.item("pk", key, "sk", 1, "g", "x"))
                .toList();
        read.forEach(this::put);
        apply(new CatalogCommand.CreateIndex("table", GLOBAL, Placement.EMBEDDED));
        Index index = table().globalIndexes().get(0);
        int target = index.partitions().partitions().get(0).id();
        long asOf = replica.appliedIndex();
        List<Item> written = List.of(
                read.get(0),
                Samples.item("pk", "moved", "sk", 1, "g", "y"),
                Samples.item("pk", "changed", "sk", 1, "g", "x", "n", 1));
        written.forEach(this::put);
        apply(new ItemCommand.DeleteItem(table().items().keyOf(read.get(3)), null, false));

        apply(new IndexCommand.FillEntries(
                new Route(table().partitions().partitions().get(0).id(), target),
                asOf,
                read.stream()
                        .map(item -> new Mutation(asOf, index.keyspace().keyOf(item), ItemEncoding.encode(item)))
                        .toList()));

        assertThat(replica.reader()
                        .get(Stream.concat(written.stream(), Stream.of(read.get(1), read.get(3)))
                                .map(index.keyspace()::keyOf)
                                .toList()))
                .containsExactly(written.get(0), written.get(1), written.get(2), null, null);
        assertThat(replica.size(target, index.id()).items()).isEqualTo(3);
        assertThat(replica.changes().isEmpty()).isTrue();
    }

    /** Then no change is there to say how far the items have come that are read for the index. */
    @Test
    void goesOnWhenAllChangesAreGoneAndTheStoreHasBeenOpenedAgain() {
        apply(new CatalogCommand.CreateTable(
                TableDefinition.of("table", Samples.PK_SK), Instant.EPOCH, 1, Placement.EMBEDDED));
        put(BEFORE);
        apply(new CatalogCommand.CreateIndex("table", GLOBAL, Placement.EMBEDDED));
        put(AFTER);
        Index index = table().globalIndexes().get(0);
        int source = table().partitions().partitions().get(0).id();
        Route route = new Route(source, index.partitions().partitions().get(0).id());
        long change = replica.changes().last(source);
        IndexEntry after = Objects.requireNonNull(IndexEntry.of(index, AFTER));
        apply(new ApplyChanges(
                route,
                HashRange.ALL,
                List.of(new Mutation(change, after.storageKey(), ItemEncoding.encode(after.item())))));
        apply(new TrimChanges(source, List.of(change)));
        replica = Replica.open(store, 0);

        LocalReplicaSet set = new LocalReplicaSet(
                new SingleReplicaGroup(replica, GroupLimits.DEFAULT), () -> replica, IndexBacklog.IGNORED);
        IndexFill fill = new IndexFill(index.id(), new IndexSource(0, () -> replica, id -> set));
        int steps = 0;
        while (fill.fillSome(source) && steps < 10) {
            steps++;
        }
        assertThat(steps).isEqualTo(1);
        for (Item item : List.of(BEFORE, AFTER)) {
            IndexEntry entry = Objects.requireNonNull(IndexEntry.of(index, item));
            assertThat(store.get(entry.storageKey())).isEqualTo(ItemEncoding.encode(entry.item()));
        }
    }
}
