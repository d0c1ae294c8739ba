package io.partita.engine.partitions.load.sort;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntrySorterTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 5_000, 1 << 24})
    void sortsAsAStableSortDoesWithAnyMemory(long memory) {
        Random random = new Random(memory);
        List<Map.Entry<byte[], byte[]>> expected = new ArrayList<>();
        try (EntrySorter sorter = new EntrySorter(memory)) {
            assertThat(sorter.sorted().next()).isFalse();
            for (int i = 0; i < 3_000; i++) {
                byte[] key = new byte[random.nextInt(18)];
                for (int at = random.nextInt(12); at < key.length; at++) {
                    key[at] = (byte) (random.nextInt(3) - 1);
                }
                byte[] value = new byte[i % 1_000 == 7 ? 300_000 : random.nextInt(9)];
                random.nextBytes(value);
                sorter.add(key, value);
                expected.add(Map.entry(key, value));
            }
            expected.sort(Map.Entry.comparingByKey(Arrays::compareUnsigned));
            for (OrderedStore.Entries walk : List.of(sorter.sorted(), sorter.sorted())) {
                for (Map.Entry<byte[], byte[]> entry : expected) {
                    assertThat(walk.next()).isTrue();
                    assertThat(walk.key()).isEqualTo(entry.getKey());
                    assertThat(walk.value()).isEqualTo(entry.getValue());
                }
                assertThat(walk.next()).isFalse();
            }
        }
    }
}
