package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import io.partita.tck.fixtures.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleted entries lose their space and their cost without further writes. */
@Tag("ci")
class ReclaimedSpaceTest {
    private static final int ENTRIES = 1_000;

    @TempDir
    private Path directory;

    private static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void theFilesShrink(boolean isRange, boolean hasReader) throws Exception {
        Random random = new Random(1);
        WriteBatch puts = new WriteBatch();
        WriteBatch deletes = new WriteBatch();
        for (int i = 0; i <= ENTRIES; i++) {
            byte[] value = new byte[8_000];
            random.nextBytes(value);
            puts.put(key(i), value);
        }
        if (isRange) {
            deletes.deleteRange(key(0), key(ENTRIES));
        } else {
            IntStream.range(0, ENTRIES).forEach(i -> deletes.delete(key(i)));
        }
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            store.commit(puts);
        }
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            if (hasReader) {
                Path loaded = Stream.of(directory.resolve("data").toFile().listFiles())
                        .max(Comparator.comparingLong(File::length))
                        .orElseThrow()
                        .toPath();
                try (OrderedStore.State state = store.freeze()) {
                    store.commit(deletes);
                    // The first compaction replaces the file, and keeps its rows for the reader.
                    Eventually.holds(() -> assertThat(loaded).doesNotExist());
                    assertThat(state.get(key(0))).isNotNull();
                }
            } else {
                store.commit(deletes);
            }
            Eventually.holds(() -> assertThat(
                            Stream.of(directory.resolve("data").toFile().listFiles())
                                    .mapToLong(File::length)
                                    .sum())
                    .isLessThan(1 << 20));
            assertThat(store.get(key(ENTRIES))).isNotNull();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20 << 20})
    void theReserveCannotBeCompressed(int earlierZeros) throws Exception {
        RocksStore.open(directory, StoreBudget.DEFAULT).close();
        Path file = directory.resolve("RESERVE");
        if (earlierZeros > 0) {
            Files.write(file, new byte[earlierZeros]);
        }
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            store.keepReserve();
            Random random = new Random(1);
            for (int i = 0; i < 2; i++) {
                byte[] value = new byte[(i == 0 ? 17 : 1) << 20];
                random.nextBytes(value);
                WriteBatch batch = new WriteBatch();
                batch.put(key(i), value);
                store.commit(batch);
            }
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (DeflaterOutputStream packing = new DeflaterOutputStream(packed)) {
                Files.copy(file, packing);
            }
            assertThat(Files.size(file)).isBetween(16L << 20, (long) packed.size());
        }
    }

    @Test
    void theHeadOfAQueueIsFoundWithoutItsTombstones() {
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            for (int tail = 0; tail < 5 * ENTRIES; tail++) {
                WriteBatch cycle = new WriteBatch();
                cycle.put(key(tail), key(tail));
                if (tail >= 100) {
                    try (OrderedStore.State state = store.freeze();
                            OrderedStore.Entries queue = state.lazyRange(key(0), key(Long.MAX_VALUE), false)) {
                        assertThat(queue.next()).isTrue();
                        assertThat(queue.key()).isEqualTo(key(tail - 100L));
                        cycle.delete(queue.key());
                    }
                }
                store.commitLazily(cycle);
                assertThat(tail < 100
                                || store.ranges()
                                        .find(key(0), store.ranges().written())
                                        .reaches(key(tail - 100L)))
                        .as("one run spans all %d tombstones", tail - 99)
                        .isTrue();
            }
        }
    }
}
