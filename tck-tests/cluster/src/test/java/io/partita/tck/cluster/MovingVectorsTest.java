package io.partita.tck.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.cluster.administration.SplitPolicy;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.tck.fixtures.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vector index whose table is split and moves between replica sets. */
@Tag("cluster")
@Tag("extended")
class MovingVectorsTest {
    private static final int ITEMS = 600;
    private static final long PARTITION_BYTES = 200;
    private static final String TABLE = "items";

    @Test
    void eachItemIsFoundOnceAfterSplitsAndMoves(@TempDir Path directory) throws Exception {
        SplitPolicy splits = new SplitPolicy(PARTITION_BYTES, Long.MAX_VALUE, 24);
        try (LocalNodes cluster =
                LocalNodes.start(directory, LocalNodes.STEADY.withPart(NodeOptions.Part.DEFAULT.withSplits(splits)))) {
            ItemStore store = cluster.node(0).store();
            LocalNodes.awaitThat(
                    "the cluster has all features", () -> store.capabilities().orderedKeys());
            store.createTable(TableDefinition.of(TABLE, Samples.PK)
                    .withVectorIndexes(List.of(new VectorIndex(
                            "near", "e", 2, VectorDistance.EUCLIDEAN, null, List.of(), IndexProjection.ALL))));
            int before = partitions(cluster).size();
            List<WriteRequest> puts =
                    IntStream.range(0, ITEMS).mapToObj(MovingVectorsTest::put).toList();
            LocalNodes.awaitThat(
                    "the items are written",
                    () -> store.writeEach(puts).stream().allMatch(WriteOutcome.Done.class::isInstance));
            searchAll(store);
            LocalNodes.awaitThat(
                    "partitions were split", () -> partitions(cluster).size() > before + 2);
            searchAll(store);

            Set<Integer> earlier = sets(cluster);
            cluster.start(3);
            cluster.awaitReady();
            LocalNodes.awaitThat("a new replica set has a partition", () -> !earlier.containsAll(sets(cluster)));
            searchAll(cluster.node(3).store());
            Eventually.holds(
                    () -> assertThat(store.describeTable(TABLE).indexes().get("near"))
                            .extracting(index -> index.size().items())
                            .isEqualTo((long) ITEMS));
        }
    }

    private static List<Partition> partitions(LocalNodes cluster) {
        return Objects.requireNonNull(cluster.node(0).catalog().table(TABLE))
                .partitions()
                .partitions();
    }

    private static Set<Integer> sets(LocalNodes cluster) {
        return partitions(cluster).stream().map(Partition::replicaSetId).collect(Collectors.toSet());
    }

    private static WriteRequest put(int number) {
        return new WriteRequest.Put(
                TABLE,
                Item.of(Map.of("pk", AttributeValue.of("p" + number), "e", Vectors.of(new float[] {number, 0}))),
                WriteOptions.DEFAULT);
    }

    private static void searchAll(ItemStore store) {
        for (int number = 0; number + 1 < ITEMS; number += 2) {
            assertThat(store.search(SearchRequest.of(TABLE, "near", new float[] {number + 0.25f, 0}, 2))
                            .matches())
                    .extracting(match -> match.item().get("pk"))
                    .containsExactly(AttributeValue.of("p" + number), AttributeValue.of("p" + (number + 1)));
        }
    }
}
