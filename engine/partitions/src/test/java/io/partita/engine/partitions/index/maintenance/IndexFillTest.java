package io.partita.engine.partitions.index.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionMap;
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
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private IndexSource source() {
        LocalReplicaSet set = new LocalReplicaSet(
                new SingleReplicaGroup(replica, GroupLimits.DEFAULT), () -> replica, IndexBacklog.IGNORED);
        return new IndexSource(0, () -> replica, id -> set);
    }

    private PartitionMaintenance maintenance(int partition) {
        return new PartitionMaintenance(partition, source(), new ReentrantLock());
    }

    private IndexFill fill(Index index) {
        return new IndexFill(table().id(), index.id(), source(), this::maintenance, 20_000);
    }

    private void takeInChanges() {
        List<PartitionMaintenance> all = table().partitions().partitions().stream()
                .map(each -> maintenance(each.id()))
                .toList();
        boolean moved = true;
        while (moved) {
            moved = PartitionMaintenance.tryAdvance(all.iterator(), new MaintenanceRound(source()));
        }
    }

    private List<Item> stored(KeyRange range) {
        List<Item> items = new ArrayList<>();
        try (OrderedStore.Entries rows = store.range(range.from(), range.to(), false)) {
            while (rows.next()) {
                items.add(ItemEncoding.decode(rows.value()));
            }
        }
        return items;
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void agreesWithTheTableBesideWritesSplitsAndANewBeginning(boolean isAlone, boolean hasTemporaryFiles) {
        replica = isAlone ? Replica.openAlone(store) : replica;
        apply(new CatalogCommand.CreateTable(
                TableDefinition.of("table", Samples.PK_SK), Instant.EPOCH, 1, Placement.EMBEDDED));
        Random random = new Random(1);
        IntFunction<Item> row = key -> Samples.item(
                "pk", "k" + key, "sk", 1, "g", "g" + random.nextInt(3), "text", "x".repeat(2_000 + random.nextInt(2)));
        IntStream.range(0, 800).mapToObj(row).forEach(this::put);
        apply(new CatalogCommand.CreateIndex("table", GLOBAL, Placement.EMBEDDED));
        Index index = table().globalIndexes().get(0);
        IndexFill fill = fill(index);
        String directory = System.getProperty("java.io.tmpdir");
        System.setProperty("java.io.tmpdir", hasTemporaryFiles ? directory : directory + "/missing/directory");
        try {
            for (int step = 0; fill.step(); step++) {
                random.ints(5, 0, 900).mapToObj(row).forEach(this::put);
                apply(new ItemCommand.DeleteItem(table().items().keyOf(row.apply(random.nextInt(800))), null, false));
                if (step == 4) {
                    fill.release();
                } else if (step == 9 && !isAlone) {
                    for (PartitionMap map : List.of(table().partitions(), index.partitions())) {
                        apply(new CatalogCommand.SplitPartition(
                                table().id(),
                                map.partitions().get(0).id(),
                                KeyPosition.of(1L << 62),
                                table().version()));
                    }
                }
                takeInChanges();
            }
        } finally {
            System.setProperty("java.io.tmpdir", directory);
        }

        List<Item> items = stored(table().items().all());
        assertThat(stored(index.keyspace().all())).hasSameSizeAs(items).allMatch(Set.copyOf(items)::contains);
        assertThat(table().index(index.id()).partitions().partitions().stream()
                        .mapToLong(each -> replica.size(each.id(), index.id()).items())
                        .sum())
                .isEqualTo(items.size());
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

        IndexFill fill = fill(index);
        assertThat(IntStream.range(0, 20).anyMatch(step -> !fill.step())).isTrue();
        for (Item item : List.of(BEFORE, AFTER)) {
            IndexEntry entry = Objects.requireNonNull(IndexEntry.of(index, item));
            assertThat(store.get(entry.storageKey())).isEqualTo(ItemEncoding.encode(entry.item()));
        }
    }
}
