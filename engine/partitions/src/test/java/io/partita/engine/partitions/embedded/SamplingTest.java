package io.partita.engine.partitions.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.storage.open.OrderedStores;
import io.partita.tck.fixtures.Eventually;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SamplingTest {
    private static final int ROWS = 52_000;

    @Test
    @Tag("ci")
    void theSampleOfALargeTableLastsAWhileHoweverMuchIsWritten() throws Exception {
        AtomicLong millis = new AtomicLong(1_000_000);
        StatisticsRequest asking = new StatisticsRequest("numbers", null, false);
        try (ItemStore store = EmbeddedStore.open(
                OrderedStores.inMemory(),
                EmbeddedOptions.DEFAULT,
                () -> Instant.ofEpochMilli(millis.get()),
                Executors.newSingleThreadScheduledExecutor(),
                Runnable::run)) {
            store.createTable(TableDefinition.of(
                    "numbers", new KeySchema(new KeySchema.KeyAttribute("n", AttributeType.N), null)));
            fill(store, 0, ROWS);
            assertThat(store.statistics(asking).rows()).isEqualTo(ROWS);
            fill(store, ROWS, ROWS + 11_000);
            assertThat(store.statistics(asking).rows()).isEqualTo(ROWS);
            // Had that call begun a sample, these rows would be too few to cause another.
            fill(store, -11_000, 0);
            millis.addAndGet(26_000);
            Eventually.holds(() -> assertThat(store.statistics(asking).rows()).isEqualTo(ROWS + 22_000));
        }
    }

    private static void fill(ItemStore store, int from, int to) {
        store.writeEach(IntStream.range(from, to)
                        .<WriteRequest>mapToObj(number -> new WriteRequest.Put(
                                "numbers", Item.of(Map.of("n", AttributeValue.of(number))), WriteOptions.DEFAULT))
                        .toList())
                .forEach(WriteOutcome::response);
    }
}
