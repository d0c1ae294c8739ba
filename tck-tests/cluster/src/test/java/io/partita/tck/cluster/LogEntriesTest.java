package io.partita.tck.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the log entries of writes on three nodes. Each entry is one sync at each replica. */
@Tag("cluster")
final class LogEntriesTest {
    private static final int NODES = 3;

    /** Idle sets write entries now and then, so the least count of some writes is taken. */
    private static final int ATTEMPTS = 20;

    @Test
    void aPutAndABatchAreOneEntryThroughAnyNode(@TempDir Path directory) {
        try (LocalNodes cluster = LocalNodes.start(directory, LocalNodes.STEADY.withPartitionsPerTable(1))) {
            cluster.node(0)
                    .store()
                    .createTable(TableDefinition.of(
                            "items", new KeySchema(new KeySchema.KeyAttribute("k", AttributeType.N), null)));
            List<WriteRequest> puts = IntStream.range(0, 50)
                    .<WriteRequest>mapToObj(key -> new WriteRequest.Put(
                            "items", Item.of(Map.of("k", AttributeValue.of(key))), WriteOptions.DEFAULT))
                    .toList();

            for (int node = 0; node < NODES; node++) {
                ItemStore store = cluster.node(node).store();
                assertThat(leastEntries(cluster, () -> store.write(puts.get(0))))
                        .as("a put through node %d", node)
                        .isEqualTo(1);
                assertThat(leastEntries(cluster, () -> store.writeEach(puts).forEach(WriteOutcome::response)))
                        .as("a batch through node %d", node)
                        .isEqualTo(1);
            }
        }
    }

    private static long leastEntries(LocalNodes cluster, Runnable write) {
        long least = Long.MAX_VALUE;
        for (int attempt = 0; attempt < ATTEMPTS && least > 1; attempt++) {
            long before = entries(cluster);
            write.run();
            least = Math.min(least, entries(cluster) - before);
        }
        return least;
    }

    /** Of all logs together. A leader has applied an entry before it answers. */
    private static long entries(LocalNodes cluster) {
        Map<Integer, Long> bySet = new HashMap<>();
        for (int node = 0; node < NODES; node++) {
            cluster.node(node)
                    .replicas()
                    .forEach(replica -> bySet.merge(replica.replicaSetId(), replica.applied(), Math::max));
        }
        return bySet.values().stream().mapToLong(Long::longValue).sum();
    }
}
