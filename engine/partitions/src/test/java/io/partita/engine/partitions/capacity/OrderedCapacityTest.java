package io.partita.engine.partitions.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
final class OrderedCapacityTest {
    @Test
    void aHotBucketIsSplitAtAKeyAndThenAdmitsMore() {
        try (CapacityBench bench = new CapacityBench(2, CapacityOptions.THROTTLING)) {
            TableDefinition table = TableDefinition.of(CapacityBench.TABLE, Samples.PK.inOrder());
            bench.store().createTable(table.withSettings(CapacityRules.initial(table, CapacityBench.units(1, 20_000))));
            bench.idle(Duration.ofSeconds(10));
            assertThat(bench.partitions().partitions()).hasSize(KeySchema.BUCKETS);

            List<String> keys = bench.keysIn(0, 150);
            bench.run(Duration.ofSeconds(90), CapacityBench.ROUND, () -> {
                bench.write(0, keys.size(), keys::get);
                bench.write(1, keys.size(), keys::get);
            });
            assertThat(bench.partitions().partitions())
                    .anyMatch(partition -> partition.range().start().hasKey());
            assertThat(bench.write(0, keys.size(), keys::get)).isEqualTo(keys.size());
        }
    }
}
