package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import io.partita.tck.fixtures.Seeds;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ReadOptions;

final class RunLookupTest {
    @TempDir
    private Path directory;

    private static List<byte[]> keys(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> ByteBuffer.allocate(10)
                        .put(5, (byte) (number % 8))
                        .putInt(6, number)
                        .array())
                .sorted(Arrays::compareUnsigned)
                .toList();
    }

    private RocksStore open() {
        return RocksStore.open(directory, new StoreBudget(1 << 20, 1 << 20, 0));
    }

    @Test
    void risingAndDenseKeysNeedNoLookup() {
        try (RocksStore store = open();
                ReadOptions now = new ReadOptions()) {
            WriteBatch batch = new WriteBatch();
            keys(0, 10_000).forEach(key -> batch.put(key, key));
            store.commitLazily(batch);
            ToIntFunction<List<byte[]>> walked = keys ->
                    store.read(database -> RunLookup.walk(database, now, keys)).size();
            assertThat(walked.applyAsInt(keys(10_000, 10_500))).isEqualTo(500);
            assertThat(walked.applyAsInt(keys(9_800, 10_300))).isEqualTo(500);
            assertThat(walked.applyAsInt(
                            keys(0, 10_000).stream().filter(key -> key[9] == 0).toList()))
                    .as("sparse keys")
                    .isLessThan(20);
        }
    }

    @Test
    void itFindsWhatSingleLookupsFindAlsoBehindTombstones() {
        Random random = new Random(Seeds.one());
        try (RocksStore store = open()) {
            for (int round = 0; round < 30; round++) {
                int first = random.nextInt(20_000);
                List<byte[]> asked = new ArrayList<>(keys(first, first + 1 + random.nextInt(1_000)));
                WriteBatch batch = new WriteBatch();
                if (random.nextBoolean()) {
                    asked.forEach(batch::delete);
                }
                for (int place : new int[] {0, random.nextInt(asked.size()), asked.size() - 1}) {
                    batch.put(asked.get(place), asked.get(place));
                }
                store.commitLazily(batch);
                asked.add(asked.get(asked.size() - 1));
                assertThat(store.multiGet(asked).toArray())
                        .isEqualTo(asked.stream().map(store::get).toArray());
            }
        }
    }
}
