package io.partita.engine.partitions.backup;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.partitions.backup.BackupBench.TABLE;
import static io.partita.engine.partitions.backup.BackupBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.partitions.load.job.ItemLoader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Loads of several batches, which another thread writes. */
final class ItemLoaderTest {
    private final BackupBench bench = new BackupBench();
    private final ExecutorService writers = Executors.newCachedThreadPool();
    private final ItemLoader loader =
            new ItemLoader(bench.store, bench.store.describeTable(TABLE), pause -> Thread.onSpinWait(), writers);

    @AfterEach
    void close() {
        writers.shutdown();
        bench.close();
    }

    private void put(int items) {
        IntStream.range(0, items).forEach(i -> loader.accept(item("pk", "k" + i % 10, "round", i / 10)));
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
        loader.accept(item("other", "k"));
        put(2_010);

        assertThat(refusal(loader::flush)).hasMessageContaining("pk");
    }
}
