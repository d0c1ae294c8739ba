package io.partita.engine.cluster.administration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.contract.RandomRanges;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.open.OrderedStores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordered tables and indexes whose buckets are split, and lie in different replica sets. */
@Tag("ci")
final class OrderedSplitsTest {
    private static final String TABLE = "table";
    private static final ReadOptions STRONG = ReadOptions.DEFAULT.withConsistent(true);

    private static ThreadedCluster cluster(TableDefinition definition, OrderedStore last) {
        ThreadedCluster cluster =
                new ThreadedCluster(List.of(OrderedStores.inMemory(), OrderedStores.inMemory(), last));
        cluster.make(new CatalogCommand.CreateTable(definition, Instant.EPOCH, 2, cluster.placement()));
        return cluster;
    }

    private static Table table(ThreadedCluster cluster) {
        return Objects.requireNonNull(cluster.catalog().table(TABLE));
    }

    private static List<PartitionPlace> places(ThreadedCluster cluster) {
        return List.copyOf(cluster.catalog().partitions().values());
    }

    private static void split(ThreadedCluster cluster, long maxBytes) {
        PartitionSplitting splitting = new PartitionSplitting(
                cluster, new SplitPolicy(maxBytes, Long.MAX_VALUE, 200), cluster::make, (place, load) -> {});
        // A round looks only at some partitions.
        for (int idle = 0; idle < 4; idle = splitting.round(cluster.catalog()) ? 0 : idle + 1) {
            cluster.settle();
        }
    }

    private static void move(ThreadedCluster cluster, Partition partition) {
        cluster.make(new CatalogCommand.MovePartition(
                partition.id(), partition.replicaSetId(), 3 - partition.replicaSetId()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void randomRangesSurviveSplitsMovesAndRestarts(int seed, @TempDir Path directory) {
        RandomRanges ranges = new RandomRanges(TABLE, seed);
        Random random = new Random(seed);
        try (ThreadedCluster cluster = cluster(ranges.definition(), OrderedStores.at(directory))) {
            for (int round = 0; round < 3; round++) {
                ranges.write(cluster.router(), 100);
                for (int i = 0; i < 4; i++) {
                    splitAt(cluster, table(cluster).items(), ranges.anyRow());
                    splitAt(cluster, table(cluster).indexes().get(0).keyspace(), ranges.anyRow());
                }
                places(cluster).stream()
                        .filter(place -> random.nextInt(3) == 0)
                        .forEach(place -> move(cluster, place.partition()));
                cluster.settle();
                cluster.restart();
                ranges.check(cluster.router(), 50, STRONG);
                ranges.checkScans(cluster.router(), 1 + 2 * round);
            }

            // A snapshot still reads the replica sets that had the partitions when it was opened.
            Snapshot snapshot = cluster.router().openSnapshot(new SnapshotRequest(null, Duration.ofMinutes(5)));
            places(cluster).stream()
                    .map(PartitionPlace::partition)
                    .filter(partition -> partition.replicaSetId() == 1)
                    .forEach(partition -> move(cluster, partition));
            cluster.settle();
            ranges.check(cluster.router(), 30, ReadOptions.DEFAULT.in(snapshot));
            ranges.check(cluster.router(), 100, STRONG);
        }
    }

    private static void splitAt(ThreadedCluster cluster, Keyspace keyspace, Item row) {
        byte[] key = keyspace.keyOf(row);
        PartitionPlace place = key == null ? null : cluster.catalog().place(key);
        if (place != null && place.partition().range().isDividedBy(keyspace.positionOf(key))) {
            splitAt(cluster, place, keyspace.positionOf(key));
        }
    }

    private static void splitAt(ThreadedCluster cluster, PartitionPlace place, KeyPosition at) {
        cluster.make(new CatalogCommand.SplitPartition(
                place.table().id(), place.partition().id(), at, place.table().version()));
    }

    private static void write(ThreadedCluster cluster, int rows, IntFunction<Item> row) {
        cluster.router()
                .writeEach(IntStream.range(0, rows)
                        .<WriteRequest>mapToObj(i -> new WriteRequest.Put(TABLE, row.apply(i), WriteOptions.DEFAULT))
                        .toList())
                .forEach(WriteOutcome::response);
    }

    @Test
    void keysWithALongCommonPrefixAndNullsGoOnSplitting() {
        KeySchema nullable = new KeySchema(new KeySchema.KeyAttribute("g", AttributeType.S), null).inOrder(Set.of("g"));
        TableDefinition definition = TableDefinition.of(TABLE, Samples.PK.inOrder())
                .withIndexes(List.of(
                        new IndexDefinition("nulls", IndexDefinition.Scope.GLOBAL, nullable, IndexProjection.ALL)));
        try (ThreadedCluster cluster = cluster(definition, OrderedStores.inMemory())) {
            write(cluster, 400, i -> Samples.item("pk", "x".repeat(1_000) + i));
            split(cluster, 35_000);
            assertThat(table(cluster).partitions().partitions()).hasSizeGreaterThan(KeySchema.BUCKETS);
            assertThat(places(cluster))
                    .extracting(PartitionPlace::partition)
                    .allSatisfy(partition -> assertThat(cluster.set(partition.replicaSetId())
                                    .load(partition.id())
                                    .size()
                                    .bytes())
                            .isBetween(1L, 35_000L));
        }
    }

    @Test
    void noSplitCutsAnItemCollection() {
        try (ThreadedCluster cluster =
                cluster(TableDefinition.of(TABLE, Samples.PK_SK.inOrder()), OrderedStores.inMemory())) {
            write(cluster, 100, i -> Samples.item("pk", "p", "sk", i));
            split(cluster, 10);
            assertThat(places(cluster)).hasSize(2);

            byte[] key = table(cluster).items().keyOf(Samples.key("p", 50));
            KeyPosition within =
                    new KeyPosition(Keyspace.hashOf(key), Arrays.copyOfRange(key, Keyspace.KEY_AT, key.length));
            assertThatThrownBy(() -> splitAt(
                            cluster, Objects.requireNonNull(cluster.catalog().place(key)), within))
                    .hasMessageContaining("cannot be split");
        }
    }
}
