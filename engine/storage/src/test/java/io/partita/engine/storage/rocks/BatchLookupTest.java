package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import io.partita.tck.fixtures.Seeds;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BatchLookupTest {
    @TempDir
    private Path directory;

    private static List<byte[]> keys(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> ByteBuffer.allocate(10)
                        .put(5, (byte) (number % 8))
                        .putInt(6, number)
                        .array())
                .toList();
    }

    private RocksStore open() {
        return RocksStore.open(directory, new StoreBudget(1 << 20, 1 << 20, 0));
    }

    @Test
    void risingKeysNeedNoLookup() {
        try (RocksStore store = open()) {
            WriteBatch batch = new WriteBatch();
            keys(0, 500).forEach(key -> batch.put(key, key));
            store.commitLazily(batch);
            assertThat(store.<int[]>read(database -> BatchLookup.mayExist(database, keys(500, 1_000))))
                    .isEmpty();
            assertThat(store.<int[]>read(database -> BatchLookup.mayExist(database, keys(499, 899))))
                    .as("the keys of one bucket")
                    .hasSize(50);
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
                Collections.shuffle(asked, random);
                assertThat(store.multiGet(asked).toArray())
                        .isEqualTo(asked.stream().map(store::get).toArray());
            }
        }
    }
}
