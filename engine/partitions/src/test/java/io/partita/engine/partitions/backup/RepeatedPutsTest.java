package io.partita.engine.partitions.backup;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.partitions.backup.BackupBench.TABLE;
import static io.partita.engine.partitions.backup.BackupBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.load.job.RepeatedPuts;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Loads of several batches, which another thread writes. */
final class RepeatedPutsTest {
    private final BackupBench bench = new BackupBench();
    private final ExecutorService writers = Executors.newCachedThreadPool();
    private final WriteBehind<Item> loader = new WriteBehind<>(
            writers,
            2_000,
            new RepeatedPuts(bench.store, bench.store.describeTable(TABLE), pause -> Thread.onSpinWait()));

    @AfterEach
    void close() {
        loader.close();
        writers.shutdown();
        bench.close();
    }

    private void put(int items) {
        IntStream.range(0, items).forEach(i -> loader.add(item("pk", "k" + i % 10, "round", i / 10), 1));
    }

    @Test
    void theLastPutOfAKeyWins() {
        put(6_010);
        loader.flush();

        assertThat(bench.scan(TABLE))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 10)
                        .mapToObj(i -> item("pk", "k" + i, "round", 600))
                        .toList());
    }

    @Test
    void theFailureOfAnEarlierBatchReachesTheCaller() {
        loader.add(item("other", "k"), 1);
        put(2_010);

        assertThat(refusal(loader::flush)).hasMessageContaining("pk");
    }
}
