package io.partita.tck.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.cluster.administration.SplitPolicy;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.partitions.catalog.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rising ids in an ordered table on three nodes. {@code -Drising.ids=1000000} runs it at full size. */
@Tag("cluster")
@Tag("extended")
class RisingKeysTest {
    private static final int IDS = Integer.getInteger("rising.ids", 8_000);
    private static final int BATCH = 1_000;
    private static final int ROW_BYTES = 50;
    private static final String TABLE = "orders";

    @Test
    void spreadOverAllNodesAndSplitBeyondTheBuckets(@TempDir Path directory) {
        SplitPolicy splits = new SplitPolicy((long) IDS * ROW_BYTES / (2 * KeySchema.BUCKETS), Long.MAX_VALUE, 100);
        try (LocalNodes cluster =
                LocalNodes.start(directory, LocalNodes.STEADY.withPart(NodeOptions.Part.DEFAULT.withSplits(splits)))) {
            ItemStore store = cluster.node(0).store();
            LocalNodes.awaitThat(
                    "the cluster has ordered keys", () -> store.capabilities().orderedKeys());
            store.createTable(TableDefinition.of(
                    TABLE, new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null).inOrder()));
            assertThat(idsBySet(table(cluster), 0, 100))
                    .as("replica sets that take the first hundred ids")
                    .hasSize(3);

            for (int first = 0; first < IDS; first += BATCH) {
                write(store, first);
            }
            TableStatistics early = store.statistics(new StatisticsRequest(TABLE, null, true));
            LocalNodes.awaitThat(
                    "there are more partitions than buckets",
                    () -> table(cluster).partitions().partitions().size() > KeySchema.BUCKETS + 3);
            LocalNodes.awaitThat(
                    "every node leads a replica set", () -> cluster.leaders().size() == 3);

            Table table = table(cluster);
            System.out.println(
                    IDS + " ids in " + table.partitions().partitions().size() + " partitions; by replica set "
                            + idsBySet(table, 0, IDS) + ", the newest " + idsBySet(table, IDS - BATCH, IDS));
            assertThat(idsBySet(table, 0, IDS)).hasSize(3);
            checkNewestFirst(store);
            assertThat(early.rows())
                    .as("rows that a sample has counted while partitions split")
                    .isEqualTo(IDS);
            assertThat(cluster.node(1).store().statistics(new StatisticsRequest(TABLE, null, false)))
                    .isEqualTo(early);
        }
    }

    private static Table table(LocalNodes cluster) {
        return Objects.requireNonNull(cluster.node(0).catalog().table(TABLE));
    }

    private static Map<Integer, Long> idsBySet(Table table, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(id -> table.partitions()
                        .owner(table.items().keyOf(Samples.key(id)))
                        .replicaSetId())
                .collect(Collectors.groupingBy(set -> set, TreeMap::new, Collectors.counting()));
    }

    /** A put may be repeated, so a change of leaders does no harm. */
    private static void write(ItemStore store, int first) {
        List<WriteRequest> puts = IntStream.range(first, Math.min(IDS, first + BATCH))
                .<WriteRequest>mapToObj(id -> new WriteRequest.Put(
                        TABLE, Samples.item("id", id, "v", Samples.text(ROW_BYTES)), WriteOptions.DEFAULT))
                .toList();
        LocalNodes.awaitThat(
                "the ids from " + first + " are written",
                () -> store.writeEach(puts).stream().allMatch(WriteOutcome.Done.class::isInstance));
    }

    private static void checkNewestFirst(ItemStore store) {
        int expected = IDS;
        Item start = null;
        do {
            Page page = store.scan(ScanRequest.of(
                    TABLE,
                    null,
                    OrderedRange.ALL.reversed(),
                    ReadOptions.DEFAULT.withConsistent(true).startingAfter(start)));
            for (Item item : page.items()) {
                expected--;
                assertThat(item.get("id")).isEqualTo(Samples.value(expected));
            }
            start = page.lastKey();
        } while (start != null);
        assertThat(expected).isZero();
    }
}
