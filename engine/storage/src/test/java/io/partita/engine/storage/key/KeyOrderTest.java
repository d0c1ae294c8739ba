package io.partita.engine.storage.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyOrderTest {
    private final Random random = new Random(1);

    @Test
    void agreesWithTheJdkWhereverKeysDifferOrEnd() {
        for (int i = 0; i < 20_000; i++) {
            byte[] one = new byte[random.nextInt(35)];
            random.nextBytes(one);
            byte[] other = Arrays.copyOf(one, random.nextInt(35));
            if (other.length > 0 && random.nextBoolean()) {
                other[random.nextInt(other.length)] = (byte) random.nextInt();
            }
            int at = random.nextInt(40);

            assertThat(Integer.signum(KeyOrder.compare(one, other)))
                    .isEqualTo(Integer.signum(Arrays.compareUnsigned(one, other)));
            assertThat(KeyOrder.word(one, at))
                    .isEqualTo(ByteBuffer.wrap(Arrays.copyOf(one, 50)).getLong(at));
        }
    }
}
