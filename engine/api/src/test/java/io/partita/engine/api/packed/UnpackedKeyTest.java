package io.partita.engine.api.packed;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnpackedKeyTest {
    private static final int SEEDS = 3_000;

    @Test
    void readsWhatWasPacked() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<AttributeValue> values = values(new Random(seed));
            assertThat(UnpackedKey.of((BinaryValue) PackedBytes.ofScalars(values)))
                    .as("seed %d", seed)
                    .isEqualTo(values);
        }
    }

    @Test
    void otherBytesGiveTheirOwnValuesOrNone() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] bytes = ((BinaryValue) PackedBytes.ofScalars(values(random)))
                    .bytes()
                    .clone();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            BinaryValue key = new BinaryValue(Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length)));
            assertThat(UnpackedKey.of(key))
                    .as("seed %d", seed)
                    .matches(values -> values.isEmpty()
                            || PackedBytes.ofScalars(List.copyOf(values)).equals(key));
        }
    }

    private static List<AttributeValue> values(Random random) {
        return Stream.generate(() -> value(random)).limit(1 + random.nextInt(5)).toList();
    }

    private static AttributeValue value(Random random) {
        return switch (random.nextInt(5)) {
            case 0 -> AttributeValue.of(random.nextBoolean());
            case 1 -> AttributeValue.of(BigDecimal.valueOf(random.nextInt(-2, 3), -2));
            case 2 -> AttributeValue.of(BigDecimal.valueOf(random.nextLong(), random.nextInt(-100, 100)));
            case 3 -> AttributeValue.of("é\0\1😀".repeat(random.nextInt(3)));
            default -> AttributeValue.of(Arrays.copyOf(new byte[] {0, -1, 0, 1}, random.nextInt(7)));
        };
    }
}
