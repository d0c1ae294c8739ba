package io.partita.engine.storage.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeySortTest {
    private static final byte[] ALPHABET = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};

    /** Keys begin like earlier ones, so many are equal, or differ only in their length or in a late byte. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 127, 128, 5_000})
    void agreesWithAStableSortByComparisons(int count) {
        Random random = new Random(count);
        List<byte[]> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] key = Arrays.copyOf(i == 0 ? new byte[0] : keys.get(random.nextInt(i)), random.nextInt(23));
            if (key.length > 0 && random.nextBoolean()) {
                key[random.nextInt(key.length)] = ALPHABET[random.nextInt(ALPHABET.length)];
            }
            keys.add(key);
        }

        assertSortsLikeTheJdk(keys);
        assertSortsLikeTheJdk(KeySort.sorted(keys, key -> key));
    }

    @Test
    void sortsMoreKeysThanItsNumbersHavePositions() {
        assertSortsLikeTheJdk(IntStream.rangeClosed(0, KeySort.MAX_KEYS)
                .mapToObj(i -> ByteBuffer.allocate(Integer.BYTES).putInt(-i - 1).array())
                .toList());
    }

    /** Lists compare arrays by identity, which shows the order of equal keys. */
    private static void assertSortsLikeTheJdk(List<byte[]> keys) {
        List<byte[]> expected = keys.stream().sorted(Arrays::compareUnsigned).toList();

        assertThat(KeySort.sorted(keys, key -> key)).isEqualTo(expected);
    }
}
